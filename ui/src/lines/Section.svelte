<!-- An order's lines on the buyer's page. -->
<script lang="ts">
  import type { Schemas } from '../api/client';
  import type { OpenOrder } from '../pages/order/open-order.svelte';
  import { orderLink } from '../pages/tickets/bookings';
  import { giftLineOf, linesOf, printableGift } from './lines';
  import List from './List.svelte';
  import { statusOf } from './status';
  import { headingOf } from './title';
  import { tell } from 'texts:lines';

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

<h2 class="rule" id="lines" tabindex="-1">{isDonation ? tell('lines.donation') : headingOf(order)}</h2>
<List isForBuyer {order} {performanceOf} linkTo={(addition) => orderLink(addition.order, addition.token ?? '')} />
{#if hasOpenExtras}<p class="small dim">{tell('lines.collect')}</p>{/if}
{#if printableGift(order)}
  <p class="no-print">
    <a class="button" href="/o/{order.id}?voucher{open.token && `#${open.token}`}">{tell('lines.print')}</a>
  </p>
{/if}
{#if withdrawal}
  {#await import('../legal/WithdrawalLink.svelte') then { default: WithdrawalLink }}
    <WithdrawalLink order={order.id} {withdrawal} token={open.token} />
  {/await}
{/if}
