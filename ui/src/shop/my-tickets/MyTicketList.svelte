<!-- The orders of this browser and, if it has proved an address, everything that belongs to that. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { type OwnRecord, readRecords, type Session } from '$shop/account/session';
  import { client, given, type Schemas } from '$lib/api/client';
  import { cluster } from '$lib/api/clock';
  import { allKept, holdToken, isKnown, knownAs } from '$lib/api/kept';
  import { lostReason, problemOf } from '$lib/api/problem';
  import { memberToken } from '$domain/memberships/proof';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { OpenOrder } from '$shop/orders/open-order.svelte';
  import { readShowtime } from '$shop/showtimes/records';
  import BookingCard from './BookingCard.svelte';
  import BookingRow from './BookingRow.svelte';
  import { type Booking, type Group, groupBookings, type Performance } from './bookings';
  import CreditBalanceList from './CreditBalanceList.svelte';
  import { keepOwnOrders, keptOwnOrders, readOwnOrders } from './own-orders';
  import { allReceived, loadReceived } from './received-tickets';
  import { t } from 'texts:tickets';

  /** The list waits for a `session` that is being checked. With `showsCodes`, each coming show is a card with its tickets. */
  let { session, showsCodes = false }: { session?: Promise<Session>; showsCodes?: boolean } = $props();
  /** Performances older than this are taken to have happened, so a long history does not cost a request each. */
  const CHECKED_MS = 365 * 86_400_000;
  const work = new Work();
  let kept = $state.raw(allKept().filter((item) => item.order));
  /** Those that came with the address are added once it is known that the session goes on. */
  let received = $state.raw(allReceived().filter(({ isByAddress }) => !isByAddress));
  let orders: Schemas['Order'][] = $state.raw([]);
  let records: OwnRecord[] = $state.raw([]);
  let listedFor: string | undefined;
  let performances: Performance[] = $state.raw([]);
  let emptyText = $state<'find.none' | 'find.none.account'>();
  const groups = $derived(groupBookings(orders, kept, cluster.now(), performances, received));
  const upcoming = $derived(groups.find(([group]) => group === 'upcoming')?.[1]);

  const opened: Record<string, OpenOrder> = $state({});
  const offeredRenewals = $derived(
    Object.values(opened).flatMap(({ seasonTickets }) => seasonTickets.flatMap(({ renewal }) => renewal?.code ?? [])),
  );

  /** The cards of one order share what is loaded for it. */
  function openOrder({ order: id, received: passed }: Pick<Booking, 'order' | 'received'>): OpenOrder {
    if (opened[id]) return opened[id];
    const open = (opened[id] = new OpenOrder(id, passed?.ticket));
    open.token = kept.find(({ order }) => order === id)?.token ?? '';
    void loadOpened(open, passed?.token);
    return open;
  }
  async function loadOpened(open: OpenOrder, holderToken?: string): Promise<void> {
    await open.load(holderToken);
    if (!open.ticketId) return;
    // A received ticket may have been refunded, exchanged or passed on since.
    received = allReceived();
    performances = [...open.performances, ...performances.filter(({ id }) => !open.showtimes[id])];
  }
  /** A phone that is taken out at the door shows the tickets as they are now. */
  function refresh(): void {
    if (document.hidden) return;
    // The device may have signed out in another tab.
    if (listedFor && listedFor !== knownAs()) location.reload();
    else for (const open of Object.values(opened)) void loadOpened(open);
  }

  function openReceived(): void {
    for (const one of received)
      if (Date.parse(one.startsAt) > cluster.now() - CHECKED_MS) openOrder({ order: one.ticket, received: one });
  }

  async function loadOwn(): Promise<void> {
    const loadOrders = async () => {
      orders = await readOwnOrders();
      keepOwnOrders(orders.map(({ id }) => id).filter((id) => upcoming?.some(({ order }) => order === id)));
    };
    const results = await Promise.allSettled([
      loadOrders(),
      readRecords().then((found) => (records = found)),
      loadReceived(),
    ]);
    for (const result of results) if (result.status === 'rejected') work.problem = problemOf(result.reason);
  }

  async function loadKeptOrder(order: string, token: string): Promise<void> {
    try {
      const request = { params: { path: { order } }, headers: holdToken(token) };
      const loaded = await given(client.GET('/api/v1/orders/{order}', request));
      orders = [...orders, loaded];
    } catch (error) {
      // An order that was never paid is deleted after a while. After any other error, the stored row stays.
      const refused = problemOf(error);
      if (refused.status === 404 && !lostReason(refused)) kept = kept.filter((item) => item.order !== order);
    }
  }

  /** An order does not say whether its performances still take place. */
  async function loadPerformances(): Promise<void> {
    if (!navigator.onLine) return;
    const recent = orders.flatMap(({ id, items }) =>
      items
        .filter((item) => Date.parse(item.starts_at) > cluster.now() - CHECKED_MS)
        .map(({ showtime }) => ({ showtime, id, token: kept.find(({ order }) => order === id)?.token })),
    );
    const loadOne = async (showtime: string) => {
      const booking = recent.find((item) => item.showtime === showtime);
      try {
        const loaded = await readShowtime(showtime, booking);
        performances = [loaded, ...performances];
      } catch (error) {
        // Without its performance, a row still shows the title and the date that the order has.
        if (problemOf(error).status !== 404) throw error;
      }
    };
    await Promise.all([...new Set(recent.map(({ showtime }) => showtime))].map(loadOne));
  }

  const load = () =>
    work.do(async () => {
      await session;
      listedFor = knownAs();
      if (isKnown() && navigator.onLine) await loadOwn();
      received = allReceived();
      openReceived();
      const tokens = new Map([
        ...keptOwnOrders().map((order) => [order, ''] as const),
        ...kept.map(({ order = '', token }) => [order, token] as const),
      ]);
      const missing = [...tokens].filter(([order]) => !orders.some(({ id }) => id === order));
      await Promise.all(missing.map(([order, token]) => loadKeptOrder(order, token)));
      emptyText = isKnown() ? 'find.none.account' : 'find.none';
      await loadPerformances();
    });
  onMount(() => {
    void load();
    openReceived();
  });
</script>

<svelte:document onvisibilitychange={refresh} />
<svelte:window ononline={refresh} />

{#snippet list(group: Group, bookings: Booking[])}
  <section data-group={group}>
    <h2>{t(`find.${group}`)}</h2>
    <ol class="plain">
      {#each bookings as booking (booking.key)}
        {#if showsCodes && group === 'upcoming' && booking.tickets && !booking.hasChoice}
          <BookingCard {booking} {openOrder} />
        {:else}<li><BookingRow {booking} /></li>{/if}
      {/each}
    </ol>
  </section>
{/snippet}

<div class="stack" aria-busy={work.busy}>
  {#if work.problem}<ProblemBox problem={work.problem} retry={load} />{/if}
  <CreditBalanceList sources={[...orders, ...records]} />
  {#if upcoming}{@render list('upcoming', upcoming)}
  {:else if !groups.length && emptyText}<p class="dim">{t(emptyText)}</p>{/if}
  <!-- These follow the coming shows, so that tonight's code stays on the first screen. -->
  {#if records.length || memberToken()}
    {#await import('./RenewalsAndMemberCards.svelte') then { default: Belongings }}
      <Belongings {records} offered={offeredRenewals} />
    {:catch}{/await}
  {/if}
  {#each groups as [group, bookings] (group)}
    {#if group !== 'upcoming'}{@render list(group, bookings)}{/if}
  {/each}
</div>

<style>
  h2 {
    margin-block-end: var(--s4);
  }
</style>
