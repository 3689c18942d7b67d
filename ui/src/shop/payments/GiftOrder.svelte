<!-- The order for a gift voucher: the voucher once it is paid for, to print or to copy, and what is left on it. How the payment
     stands and what was refunded is said as for any order. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { keep, ofOrder } from '$lib/api/kept';
  import { money } from '$lib/i18n/format';
  import { say } from 'texts:order';
  import WithdrawalLink from '$shop/legal/WithdrawalLink.svelte';
  import { wear } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import Copy from './Copy.svelte';
  import Voucher from './Voucher.svelte';
  import { tell } from './words';

  type Order = Schemas['Order'];
  type Props = { order: Order; gift: NonNullable<Order['gift']>; token: string; zone: string; heading: string; progress: Snippet<[Order, string]>; refunds: Snippet<[Order]> };
  let { order, gift, token, zone, heading, progress, refunds }: Props = $props();
  const house = $derived(order.organization);
  $effect(() => void wear(house));
  // Opened by the link in its e-mail, it is among this browser's orders from now on. It names no hold.
  $effect(() => {
    if (token && !ofOrder(order.id)) keep({ hold: order.id, token, showtime: '', title: '', startsAt: order.placed_at, zone, order: order.id, gift: { value: gift.value, reference: order.booking_reference } });
  });
</script>

<section class="paper no-print">
  <div class="wrap spaced">
    <h1 data-state={order.state}>{heading}</h1>
    <p class="say">{#if order.state === 'paid'}{tell('gift.paid.more', { email: order.buyer.email ?? '' })}{:else}{say('gift')}, <Exact text={money(gift.value)} />{/if}</p>
    <p class="say"><Filled text={say('order.reference')} reference={order.booking_reference} /></p>
  </div>
</section>
<div class="wrap spaced">
  {@render progress(order, `/gift/${house}`)}
  {#if order.state === 'paid' && gift.code}
    <div class="stack">
      <Voucher value={gift.value} message={gift.message} code={gift.code} />
      <p class="row no-print"><button class="button main" type="button" onclick={() => print()}>{tell('gift.print')}</button><Copy what={tell('gift.code')} value={gift.code} label={tell('gift.copy')} /></p>
      {#if gift.balance && gift.balance.amount !== gift.value.amount}<p class="no-print"><strong><Filled text={tell('balance.is')} sum={money(gift.balance)} /></strong></p>{/if}
      <p class="small dim no-print">{tell('gift.secret')}</p>
    </div>
  {/if}
  <div class="no-print">
    {@render refunds(order)}
    <h2 class="rule">{say(order.state === 'pending' ? 'receipt' : 'receipt.paid')}</h2>
    <table class="receipt"><tbody><tr class="all"><th scope="row">{say('gift')}</th><td data-total><Exact text={money(order.total)} /></td></tr></tbody></table>
    {#if gift.withdrawal}<WithdrawalLink order={order.id} withdrawal={gift.withdrawal} {token} />{/if}
  </div>
</div>
