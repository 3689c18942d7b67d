<!-- The orders of this browser and, if somebody is signed in, of their account. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '../../api/client';
  import { cluster } from '../../api/clock';
  import { allKept, holdToken } from '../../api/kept';
  import { lostReason, problemOf } from '../../api/problem';
  import ProblemBox from '../../parts/ProblemBox.svelte';
  import { Work } from '../../parts/work.svelte';
  import { OpenOrder } from '../order/open-order.svelte';
  import BookingCard from './BookingCard.svelte';
  import BookingRow from './BookingRow.svelte';
  import { type Booking, groupBookings, type Performance } from './bookings';
  import Credit from './Credit.svelte';
  import { allReceived } from './received';
  import { tell } from 'texts:tickets';

  /** With `showsCodes`, each coming show is a card with its tickets. */
  let { signedIn, showsCodes = false }: { signedIn: boolean | Promise<boolean>; showsCodes?: boolean } = $props();
  const PAGE_SIZE = 100;
  /** Performances older than this are taken to have happened, so a long history does not cost a request each. */
  const CHECKED_MS = 365 * 86_400_000;
  const work = new Work();
  let kept = $state.raw(allKept().filter((item) => item.order));
  let received = $state.raw(allReceived());
  let orders: Schemas['Order'][] = $state.raw([]);
  let performances: Performance[] = $state.raw([]);
  let emptyText = $state<'find.none' | 'find.none.account'>();
  const groups = $derived(groupBookings(orders, kept, cluster.now(), performances, received));

  const opened: Record<string, OpenOrder> = {};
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
    if (!document.hidden) for (const open of Object.values(opened)) void loadOpened(open);
  }

  /** Loads all pages, because the order that was placed first may be for the next performance. */
  async function loadAccountOrders(): Promise<void> {
    let cursor: string | null | undefined;
    do {
      const query = { limit: PAGE_SIZE, ...(cursor ? { cursor } : {}) };
      const page = await given(client.GET('/api/v1/account/orders', { params: { query } }));
      orders = [...orders, ...page.items];
      cursor = page.next_cursor;
    } while (cursor);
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
    const recent = orders
      .flatMap(({ items }) => items)
      .filter((item) => Date.parse(item.starts_at) > cluster.now() - CHECKED_MS);
    const loadOne = async (showtime: string) => {
      try {
        const loaded = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime } } }));
        performances = [loaded, ...performances];
      } catch (error) {
        // An event that is no longer published cannot be read.
        if (problemOf(error).status !== 404) throw error;
      }
    };
    if (navigator.onLine) await Promise.all([...new Set(recent.map(({ showtime }) => showtime))].map(loadOne));
  }

  const load = () =>
    work.do(async () => {
      const hasAccount = await signedIn;
      if (hasAccount && navigator.onLine) await loadAccountOrders();
      const missing = kept.filter((item) => !orders.some(({ id }) => id === item.order));
      const tokens = new Map(missing.map(({ order = '', token }) => [order, token]));
      await Promise.all([...tokens].map(([order, token]) => loadKeptOrder(order, token)));
      emptyText = hasAccount ? 'find.none.account' : 'find.none';
      await loadPerformances();
    });
  onMount(() => {
    void load();
    for (const one of received)
      if (Date.parse(one.startsAt) > cluster.now() - CHECKED_MS) openOrder({ order: one.ticket, received: one });
  });
</script>

<svelte:document onvisibilitychange={refresh} />
<svelte:window ononline={refresh} />

<div class="stack" aria-busy={work.busy}>
  {#if work.problem}<ProblemBox problem={work.problem} retry={load} />{/if}
  <Credit {orders} />
  {#each groups as [group, bookings] (group)}
    <section data-group={group}>
      <h2>{tell(`find.${group}`)}</h2>
      <ol class="plain">
        {#each bookings as booking (booking.key)}
          {#if showsCodes && group === 'upcoming' && booking.tickets && !booking.hasChoice}
            <BookingCard {booking} {openOrder} />
          {:else}<li><BookingRow {booking} /></li>{/if}
        {/each}
      </ol>
    </section>
  {:else}
    {#if emptyText}<p class="dim">{tell(emptyText)}</p>{/if}
  {/each}
</div>

<style>
  h2 {
    margin-block-end: var(--s4);
  }
</style>
