<!-- What somebody who is signed in bought, the newest first: a page at a time. -->
<script lang="ts">
  import { client, given, type Schemas } from '../api/client';
  import { type Problem, problemOf } from '../api/problem';
  import { say } from '../i18n/words.svelte';
  import Orders from './Orders.svelte';
  import ProblemBox from './ProblemBox.svelte';

  type One = { order: string; title: string; startsAt: string; zone: string; gift?: { value: Schemas['Money'] } };
  /** Orders at a time: each brings its showtime and event along. */
  const PAGE = 10;
  let orders: One[] = $state([]);
  let cursor: string | undefined = $state();
  let problem: Problem | undefined = $state();
  let looked = $state(false);

  async function shown(order: Schemas['Order']): Promise<One[]> {
    if (order.gift) return [{ order: order.id, title: '', startsAt: order.placed_at, zone: Intl.DateTimeFormat().resolvedOptions().timeZone, gift: order.gift }];
    const item = order.items[0];
    if (!item) return [];
    const s = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime: item.showtime } } }));
    const event = await given(client.GET('/api/v1/events/{event}', { params: { path: { event: s.event } } }));
    return [{ order: order.id, title: event.title, startsAt: s.starts_at, zone: s.zone ?? 'UTC' }];
  }
  async function more(): Promise<void> {
    try {
      const page = await given(client.GET('/api/v1/account/orders', { params: { query: { limit: PAGE, ...(cursor ? { cursor } : {}) } } }));
      // What is off the programme since, is off this list: its order's page still opens by its link.
      const found = await Promise.all(page.items.map((order) => shown(order).catch(() => [])));
      orders = [...orders, ...found.flat()];
      cursor = page.next_cursor ?? undefined;
      looked = true;
    } catch (error) {
      problem = problemOf(error);
    }
  }
  void more();
</script>

<h2>{say('find.title')}</h2>
{#if problem}<ProblemBox {problem} />
{:else if orders.length}
  <Orders orders={orders.map((one) => ({ ...one, href: `/o/${one.order}` }))} />
  {#if cursor}<button class="button small" type="button" onclick={more}>{say('more')}</button>{/if}
{:else if looked}
  <p>{say('bought.none')}</p>
{/if}

<style>
  .button { margin-block-start: var(--s4); }
</style>
