<!-- What is open on an order, above what it cost and how it was paid. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { receiptLines } from '$domain/order-lines/lines';
  import AfterRefundsTable from '$domain/orders/AfterRefundsTable.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Receipt from '$domain/orders/Receipt.svelte';
  import { openAmounts } from './balance';
  import OrderPaymentBreakdown from './OrderPaymentBreakdown.svelte';
  import { type Bands, currentTickets, groupBy, lineOf, namesOf } from '$admin/shared/orders/ticket-groups';
  import { t } from 'texts:admin-orders';

  let { order, bands }: { order: Schemas['Order']; bands: Bands } = $props();
  const hasExchanges = $derived(!!order.exchanges?.length);
  const total = $derived(hasExchanges ? order.receipt.total : order.total);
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
      return { ...line, area: '', label: [band, type].filter(Boolean).join(', ') || t('order.ticket') };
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
  <h2>{t('order.balance')}</h2>
  {#each openAmounts(order) as { kind, amount } (kind)}
    <p data-balance={kind}>
      <strong class={['num', { open: amount.amount }]}><Exact text={money(amount)} /></strong>
      {t(`order.balance.${kind}`)}
    </p>
  {/each}
  {#if order.items.length || order.gift || order.lines?.length}<Receipt
      lines={receiptLines(order)}
      areas={lines}
      receipt={order.receipt}
      {total}
    />{/if}
  <AfterRefundsTable refunds={order.refunds} {total} />
  <OrderPaymentBreakdown {order} />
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
