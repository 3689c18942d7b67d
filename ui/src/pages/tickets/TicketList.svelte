<!-- The orders of this browser and, if somebody is signed in, of their account. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '../../api/client';
  import { cluster } from '../../api/clock';
  import { allKept, holdToken } from '../../api/kept';
  import { lostReason, problemOf } from '../../api/problem';
  import ProblemBox from '../../parts/ProblemBox.svelte';
  import { Work } from '../../parts/work.svelte';
  import BookingRows from './BookingRows.svelte';
  import { groupBookings, type Performance } from './bookings';
  import { tell } from './words';

  let { signedIn }: { signedIn: boolean | Promise<boolean> } = $props();
  const PAGE_SIZE = 100;
  /** Performances older than this are taken to have happened, so a long history does not cost a request each. */
  const CHECKED_MS = 365 * 86_400_000;
  const work = new Work();
  let kept = $state.raw(allKept().filter((item) => item.order));
  let orders: Schemas['Order'][] = $state.raw([]);
  let performances: Performance[] = $state.raw([]);
  let emptyText = $state<'find.none' | 'find.none.account'>();
  const groups = $derived(groupBookings(orders, kept, cluster.now(), performances));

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
      if (hasAccount) await loadAccountOrders();
      const missing = kept.filter((item) => !orders.some(({ id }) => id === item.order));
      const tokens = new Map(missing.map(({ order = '', token }) => [order, token]));
      await Promise.all([...tokens].map(([order, token]) => loadKeptOrder(order, token)));
      emptyText = hasAccount ? 'find.none.account' : 'find.none';
      await loadPerformances();
    });
  onMount(() => void load());
</script>

<div class="stack" aria-busy={work.busy}>
  {#if work.problem}<ProblemBox problem={work.problem} retry={load} />{/if}
  {#each groups as [group, bookings] (group)}
    <section data-group={group}>
      <h2>{tell(`find.${group}`)}</h2>
      <BookingRows {bookings} />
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
