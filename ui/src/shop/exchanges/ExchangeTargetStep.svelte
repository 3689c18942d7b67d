<!-- The performance that tickets move to: its live plan until places are held, and then the review. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import '$domain/seat-map/seats.css';
  import { client, given } from '$lib/api/client';
  import { cluster } from '$lib/api/clock';
  import { queued } from '$lib/api/kept';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import { House } from '$domain/seat-map/house';
  import { hasSpaces, isSpace } from '$domain/seat-map/wheelchair-need';
  import { partyOf } from '$domain/seat-map/party';
  import type SeatMap from '$domain/seat-map/SeatMap.svelte';
  import { listed, tiersOf } from '$domain/seat-map/tiers';
  import { readShow, type Show } from '$shop/showtimes/show';
  import type List from '$shop/seat-picker/PlaceListView.svelte';
  import { LiveSeats } from '$shop/seat-picker/live-seats.svelte';
  import { savedSelection, Selection } from '$shop/seat-picker/selection.svelte';
  import ExchangeBackLink from './ExchangeBackLink.svelte';
  import { announce, type Booking } from './booking';
  import ExchangeSeatsStep from './ExchangeSeatsStep.svelte';
  import GroupLimitNotice from './GroupLimitNotice.svelte';
  import ExchangeHeldSeatsStep from './ExchangeHeldSeatsStep.svelte';
  import { mostAtOnce } from './limits';
  import { queueLink, stepLink } from './step-links';
  import { t } from 'texts:exchange';

  let { booking, id, isChoosing }: { booking: Booking; id: string; isChoosing: boolean } = $props();
  const hold = $derived(booking.draft.hold);
  let show: Show | undefined = $state.raw();
  let selection: Selection | undefined = $state.raw();
  let map: ReturnType<typeof SeatMap> | undefined = $state();
  let list: ReturnType<typeof List> | undefined = $state();
  const loading = new Work();
  const key = untrack(() => `${id}.${booking.tickets.map((ticket) => ticket.id).join()}`);
  /** Whether the selection is still the one from before a reload. */
  let isRestored = false;

  const live = new LiveSeats(
    untrack(() => id),
    {
      get shows() {
        return selection?.shows ?? (() => true);
      },
      isMoving: () => !!map?.inHand(),
      seatChanged(seat) {
        map?.touch(seat);
        list?.changed(seat);
        if (selection?.seats.has(seat)) queueMicrotask(dropTaken);
      },
      counted: () => map?.recounted(),
      ownSeatChanged: () => undefined,
      changed: () => void loading.do(load),
    },
  );

  /** The feed may report the buyer's own hold after the answer to it, and those seats are not lost. */
  function dropTaken(): void {
    if (hold && Date.parse(hold.expires_at) > cluster.now()) {
      selection?.setHold(hold);
      live.refresh();
    }
    selection?.dropTaken();
  }

  async function load(): Promise<void> {
    const { tickets, showtime: old } = booking;
    show = await readShow(id);
    const { showtime } = show;
    if (showtime.queue && (queued(id).until ?? 0) <= Date.now() && !hold) return go(queueLink(old.id, id), true);
    const params = { path: { plan: showtime.plan ?? '' } };
    const geometry = await given(client.GET('/api/v1/plans/{plan}/geometry', { params }));
    const house = new House(geometry, tiersOf(showtime), showtime);
    const oldTiers = listed(old);
    const people = tickets.map(
      ({ tier, ticket_type }) =>
        oldTiers.find((one) => one.id === tier)?.types.find((one) => one.id === ticket_type)?.name ?? '',
    );
    const made = new Selection(showtime, house, live, (seats, areas) => map?.frame(seats, areas));
    if (hold) made.setHold(hold);
    made.restore({ ...savedSelection(key), people }, booking.spaces);
    // Keep the whole party even above the limits, so that the buyer sees an error instead of losing tickets.
    made.party = partyOf(made.types, people);
    [selection, isRestored] = [made, isChoosing];
    live.attach(house);
    void live.known.then(dropTaken);
  }
  onMount(() => {
    void loading.do(load);
    return live.follow();
  });

  const wantsSpaces = () =>
    !!hold && !!selection && hasSpaces(selection.house) && hold.places.filter(isSpace).length < booking.spaces;

  // Each step starts from what is held, so seats that were only clicked are forgotten.
  $effect.pre(() => {
    void [selection, hold, isChoosing];
    untrack(() => {
      const keeps = isRestored;
      isRestored = false;
      if (!selection || !hold || keeps) return;
      selection.choose([]);
      selection.filter = isChoosing && wantsSpaces() ? 'wheelchair' : undefined;
      selection.setHold(hold);
      selection.adopt(hold);
      live.refresh();
    });
  });
  $effect(() => selection?.save(key));
  $effect(() => {
    void selection?.lines;
    untrack(() => map?.recounted());
  });
</script>

{#if loading.problem}
  <div class="wrap">
    <ExchangeBackLink href={stepLink({ change: booking.showtime.id })} text={t('change.dates')} />
    <h1>{t('change.title')}</h1>
    <ProblemBox problem={loading.problem} retry={() => loading.do(load)} />
  </div>
{:else if !show || !selection}
  <div class="skeleton wrap" aria-hidden="true"><div></div></div>
{:else if !hold && booking.tickets.length > mostAtOnce(show.showtime)}
  <div class="wrap">
    <ExchangeBackLink href={stepLink({ change: booking.showtime.id, event: show.event.id })} text={t('change.dates')} />
    <h1 tabindex="-1" {@attach announce}>{t('change.title')}</h1>
    <GroupLimitNotice {booking} showtime={show.showtime} />
  </div>
{:else if hold && !isChoosing}
  <ExchangeHeldSeatsStep {booking} {show} {selection} {hold} bind:map />
{:else}
  <ExchangeSeatsStep {booking} {show} {selection} bind:map bind:list />
{/if}
