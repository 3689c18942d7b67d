<!-- A single ticket, as large as the screen allows: for the door, and for somebody to whom it was passed on. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { t } from 'texts:order';
  import { save } from '$lib/components/download';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { orderLink } from '$shop/my-tickets/bookings';
  import type { OpenOrder } from './open-order.svelte';
  import OrderShowtimeCard from './OrderShowtimeCard.svelte';
  import VenueDirectionsSection from './VenueDirectionsSection.svelte';

  /** `isTransferred` becomes true once the holder has passed the ticket on. This is the last that they see of it. */
  type Props = { open: OpenOrder; showtime: Schemas['Showtime']; isTransferred: boolean };
  let { open, showtime, isTransferred = $bindable() }: Props = $props();
  const work = new Work();
  const { order, lone, ticketId, headers, usable } = $derived(open);
  /** The tickets for the same performance that this browser can show. */
  const party = $derived(
    (order?.tickets ?? []).filter(
      (one) => one.showtime === showtime.id && (one.id === ticketId || (one.state === 'valid' && !one.holder)),
    ),
  );
  const nth = $derived(party.findIndex(({ id }) => id === ticketId));

  function download(id: string): Promise<void> {
    const name = `${open.events[showtime.event]?.title ?? 'ticket'}.pdf`;
    return work.do(() => save(`/api/v1/tickets/${id}`, { ...headers, accept: 'application/pdf' }, name));
  }
  function showPassed(ticket: string): void {
    isTransferred = true;
    open.dropCode(ticket);
    open.forgetReceived();
  }
  // The screen stays lit while the ticket is shown to somebody.
  $effect(() => {
    if (!('wakeLock' in navigator)) return;
    const lock = navigator.wakeLock.request('screen').catch(() => undefined);
    return () => void lock.then((held) => held?.release());
  });
</script>

{#if !isTransferred}
  {#if lone && lone.id !== ticketId && usable.length}
    <p class="note no-print" role="status">{t('ticket.replaced')}</p>
  {/if}
  <div class="cards"><OrderShowtimeCard {open} {showtime} tickets={open.tickets} /></div>
  {#if work.problem}<ProblemBox problem={work.problem} />{/if}
  {#if lone && usable.length}
    <p class="no-print">
      <button class="button" type="button" disabled={work.busy} onclick={() => download(lone.id)}>{t('pdf')}</button>
    </p>
    <VenueDirectionsSection {open} />
  {/if}
{/if}
{#if lone && usable.length && !lone.inside_since}
  {#await import('$shop/ticket-transfers/PassOn.svelte') then { default: PassOn }}
    <PassOn nameOf={open.placeOf} tickets={isTransferred ? [] : open.valid} {headers} onpassed={showPassed} />
  {/await}
{/if}
{#if party.length > 1}
  <p class="row turn no-print">
    {#if party[nth - 1]}<a class="button small" href="/t/{party[nth - 1]?.id}">{t('ticket.previous')}</a>{/if}
    <span class="small">{t('ticket.nth', { nth: nth + 1, all: party.length })}</span>
    {#if party[nth + 1]}<a class="button small" href="/t/{party[nth + 1]?.id}">{t('ticket.next')}</a>{/if}
  </p>
{/if}
{#if order}
  <p><a href={orderLink(order.id, open.token, open.hasSeveral ? showtime.id : '')}>{t('back.order')}</a></p>
{/if}

<style>
  .cards {
    margin-block-end: var(--s5);
  }
  .turn {
    justify-content: space-between;
    max-inline-size: none;
  }
</style>
