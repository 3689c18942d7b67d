<!-- Timed entry: the day and time that tickets move to. It opens at the day that is booked. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { problemOf } from '$lib/api/problem';
  import { time } from '$lib/i18n/format';
  import { t } from 'texts:exchange';
  import Exact from '$lib/components/Exact.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { weekdayMark } from '$domain/showtimes/night-slots';
  import { zone } from '$domain/showtimes/sale';
  import SlotDayPicker from '$shop/showtimes/SlotDayPicker.svelte';
  import { asDay, dayOf, hasRoom, leftIn, readDates, type Slot } from '$domain/showtimes/slots';
  import type { Booking } from './booking';
  import { keepDay, queryValue } from './step-links';

  type Props = {
    booking: Booking;
    event: string;
    /** The slot whose places are being held, if any. */
    busy: string | undefined;
    onchoose: (id: string, find: () => Promise<Schemas['ProposedHold'] | null | undefined>) => void;
  };
  let { booking, event, busy, onchoose }: Props = $props();
  const { draft, showtime, tickets } = $derived(booking);

  async function load() {
    const day = asDay(queryValue('date')) ?? dayOf(showtime);
    await draft.released;
    return (await readDates({ id: event, timed_entry: true }, day)).slots;
  }
  let loading = $state.raw(untrack(load));

  async function proposedFor({ id, starts_at: from }: Slot) {
    // Several venues may have a slot at the same time.
    const query = { tickets: tickets.map((ticket) => ticket.id).join(), event, from, limit: 5 };
    const request = { params: { path: { order: draft.order }, query }, headers: draft.headers };
    const { items } = await given(client.GET('/api/v1/orders/{order}/exchanges/proposals', request));
    return items.find((one) => one.showtime === id)?.hold;
  }
</script>

{#await loading}
  <p role="status">{t('holding')}</p>
{:then loaded}
  {#if loaded?.days.length}
    <div>
      <SlotDayPicker {event} {loaded} onday={keepDay}>
        {#snippet tile(slot)}
          {const isBooked = $derived(slot.id === showtime.id && slot.state !== 'cancelled')}
          {const canMove = $derived(!isBooked && hasRoom(slot, tickets.length, now()))}
          <button
            class={['slot', { bookable: canMove }]}
            type="button"
            disabled={!canMove}
            onclick={() => onchoose(slot.id, () => proposedFor(slot))}
          >
            <strong><Exact text={weekdayMark(slot) + time(slot.starts_at, zone(slot))} /></strong>
            <span class="small">
              {isBooked ? t('change.time.yours') : busy === slot.id ? t('holding') : leftIn(slot, now())}
            </span>
            {#if booking.seasonDates.has(slot.id)}<span class="small">{t('change.in_season')}</span>{/if}
          </button>
        {/snippet}
      </SlotDayPicker>
    </div>
  {:else}<p role="status">{t('change.no_dates')}</p>{/if}
{:catch error}
  <ProblemBox problem={problemOf(error)} retry={() => (loading = load())} />
{/await}
