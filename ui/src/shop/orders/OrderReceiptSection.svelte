<!-- An order's receipt, how it was paid, and what that leaves after refunds. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { priceOf } from '$domain/basket/tickets';
  import { money } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import { hasOnlyLines, receiptLines } from '$domain/order-lines/lines';
  import Filled from '$lib/components/Filled.svelte';
  import Receipt from '$domain/orders/Receipt.svelte';
  import { t } from 'texts:order+tickets';
  import AfterRefundsTable from '$domain/orders/AfterRefundsTable.svelte';
  import type { OpenOrder } from './open-order.svelte';

  let { open, order, isFolded }: { open: OpenOrder; order: Schemas['Order']; isFolded: boolean } = $props();
  const total = $derived(order.exchanges?.length ? order.receipt.total : order.total);
  const isUnpaid = $derived(
    (!order.tickets.length && (!hasOnlyLines(order) || order.state === 'cancelled')) ||
      order.state === 'pending' ||
      order.state === 'failed' ||
      !!order.unpaid ||
      order.refunds.some(({ deducted }) => deducted),
  );
  // The page has just listed it, and the total says the same again.
  const isOneLine = $derived(hasOnlyLines(order) && receiptLines(order).length === 1);
  const lines = $derived(isOneLine ? [] : receiptLines(order));
  const groups = $derived(
    open.items.map(({ showtime, places, areas }) => ({
      title: open.hasSeveral ? open.titleOf(open.showtimes[showtime]) : '',
      places,
      areas,
      typeName: (tier: string, type: string | null | undefined) => open.typeName(showtime, tier, type),
    })),
  );

  /** The basket shows a ticket with its fees and discount, and a receipt lists those separately. */
  function explain(ticket: Schemas['PricedTicket']): string {
    const hasExtras = ticket.fees.amount || ticket.tax?.amount;
    const key = ticket.discount?.amount ? (hasExtras ? 'both' : 'discount') : hasExtras ? 'fees' : undefined;
    const paid = key && t(`price.${key}`, { sum: money(priceOf(ticket)) });
    return [sayIf(`benefit.${ticket.member_benefit}`), paid].filter(Boolean).join(' · ');
  }
</script>

{#snippet receipt()}<Receipt {groups} {lines} receipt={order.receipt} {total} {explain} />{/snippet}

<h2 class="rule">{t(isUnpaid ? 'receipt' : 'receipt.paid')}</h2>
{#if isFolded}
  <details>
    <summary><span><Filled text={t('order.receipt.all')} total={money(total)} /></span></summary>
    {@render receipt()}
  </details>
{:else}{@render receipt()}{/if}
{#if open.paying}<open.paying.Tenders {order} />{/if}
<AfterRefundsTable refunds={order.refunds} {total} />
{#if open.paying && !open.keptAt}<open.paying.GiftsLeft {order} />{/if}
