<!-- The gift voucher that an order is for, in place of tickets. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import CodeLink from '$admin/selling/gift-vouchers/GiftVoucherCodeLink.svelte';
  import { word } from 'texts:admin-orders';

  let { gift }: { gift: NonNullable<Schemas['Order']['gift']> } = $props();
</script>

<h2 class="rule">{word('order.gift')}</h2>
<dl class="pairs" data-gift>
  <dt>{word('order.gift.value')}</dt><dd><Exact text={money(gift.value)} /></dd>
  {#if gift.code}<dt>{word('order.gift.code')}</dt><dd><CodeLink code={gift.code} /></dd>{/if}
  {#if gift.balance}<dt>{word('order.gift.balance')}</dt><dd><Exact text={money(gift.balance)} /></dd>{/if}
  {#if gift.message}<dt>{word('order.gift.message')}</dt><dd class="said">{gift.message}</dd>{/if}
</dl>

<style>
  dl { margin-block-end: var(--s4); }
  dd { margin: 0; overflow-wrap: anywhere; }
  .said { white-space: pre-wrap; }
</style>
