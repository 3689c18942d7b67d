<!-- The one amount that is open on an order, above what the order cost. -->
<script lang="ts">
  import type { Schemas } from '../../api/client';
  import { money } from '../../i18n/format';
  import Exact from '../../parts/Exact.svelte';
  import Receipt from '../../parts/Receipt.svelte';
  import { type Bands, currentTickets, groupBy, lineOf, namesOf } from './groups';
  import { balanceOf } from './owed';
  import { word } from './words';

  let { order, bands }: { order: Schemas['Order']; bands: Bands } = $props();
  const balance = $derived(balanceOf(order));
  const hasExchanges = $derived(!!order.exchanges?.length);
  const priced = $derived(
    hasExchanges
      ? currentTickets(order).flatMap((ticket) => {
          const line = lineOf(order, ticket);
          return line ? { ...line, showtime: ticket.showtime, quantity: 1 } : [];
        })
      : order.items.flatMap(({ showtime, places, areas = [] }) =>
          [...places, ...areas].map((line) => ({ quantity: 1, ...line, showtime })),
        ),
  );
  const bought = $derived(
    priced.map((line) => {
      const { band, type } = namesOf(bands, line);
      return { ...line, area: '', label: [band, type].filter(Boolean).join(', ') || word('order.ticket') };
    }),
  );
  const lines = $derived(
    groupBy(bought, ({ label, price }) => [label, price.amount]).map((alike) => ({
      ...alike[0],
      quantity: alike.reduce((total, { quantity }) => total + quantity, 0),
    })),
  );
</script>

<section class="slip">
  <h2>{word('order.balance')}</h2>
  <p data-balance={balance}>
    <strong class="num" class:open={balance}>
      <Exact text={money({ ...order.total, amount: Math.abs(balance) })} />
    </strong>
    {word(!balance ? 'order.balance.none' : balance > 0 ? 'order.balance.due' : 'order.balance.owed')}
  </p>
  {#if order.items.length || order.gift}<Receipt
      areas={lines}
      receipt={order.receipt}
      total={hasExchanges ? order.receipt.total : order.total}
    />{/if}
</section>

<style>
  h2,
  p {
    margin-block: 0 var(--s1);
  }
  strong {
    font-size: var(--figure);
  }
  .open {
    color: var(--warn);
  }
  section :global(.receipt :is(th, td)) {
    padding-block: var(--s1);
    font-size: inherit;
  }
</style>
