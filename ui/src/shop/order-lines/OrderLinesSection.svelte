<!-- An order's lines on the buyer's page. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import type { OpenOrder } from '$shop/orders/open-order.svelte';
  import { orderLink } from '$shop/my-tickets/bookings';
  import { giftLineOf, linesOf, printableGift } from '$domain/order-lines/lines';
  import OrderLineList from '$domain/order-lines/OrderLineList.svelte';
  import { statusOf } from '$domain/order-lines/line-status';
  import { headingOf } from '$domain/order-lines/line-title';
  import { t } from 'texts:lines';

  let { open, order }: { open: OpenOrder; order: Schemas['Order'] } = $props();
  const withdrawal = $derived(giftLineOf(order)?.gift?.withdrawal);
  const isDonation = $derived(!order.items.length && linesOf(order).every(({ kind }) => kind === 'donation'));
  const hasOpenExtras = $derived(
    [{ lines: linesOf(order), state: order.state }, ...(order.additions ?? [])].some(({ lines, state }) =>
      lines.some((line) => statusOf(line, state) === 'to_collect'),
    ),
  );
  const performanceOf = (id: string) =>
    open.hasSeveral || !order.items.length ? open.titleOf(open.showtimes[id]) : '';
</script>

<h2 class="rule" id="lines" tabindex="-1">{isDonation ? t('lines.donation') : headingOf(order)}</h2>
<OrderLineList
  isForBuyer
  {order}
  {performanceOf}
  linkTo={(addition) => orderLink(addition.order, addition.token ?? '')}
/>
{#if hasOpenExtras}<p class="small dim">{t('lines.collect')}</p>{/if}
{#if printableGift(order)}
  <p class="no-print">
    <a class="button" href="/o/{order.id}?voucher{open.token && `#${open.token}`}">{t('lines.print')}</a>
  </p>
{/if}
{#if withdrawal}
  {#await import('$shop/legal/WithdrawalLink.svelte') then { default: WithdrawalLink }}
    <WithdrawalLink order={order.id} {withdrawal} token={open.token} />
  {/await}
{/if}
