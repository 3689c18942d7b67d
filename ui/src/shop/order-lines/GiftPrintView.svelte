<!-- A gift voucher or a gift membership of an order, alone on the page so that no ticket is printed with it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import Voucher from '$shop/payments/Voucher.svelte';
  import { t } from 'texts:paying';
  import { lineName } from '$domain/order-lines/lines';

  let { line, back }: { line: Schemas['OrderLine']; back: string } = $props();
  const url = $derived(line.membership?.gift_url);
  $effect(() => void scrollTo(0, 0));
</script>

<div class="wrap stack">
  <h1 class="no-print">{lineName(line)}</h1>
  {#if url}
    {#await import('$shop/memberships/BoughtGiftMembership.svelte') then { default: BoughtGift }}<BoughtGift
        {url}
      />{/await}
  {:else}<Voucher value={line.price} message={line.gift?.message ?? ''} code={line.gift?.code ?? undefined} />{/if}
  <p class="row no-print">
    <button class="button main" type="button" onclick={() => print()}>{t('gift.print')}</button>
    <a class="button" href={back}>{t('gift.back')}</a>
  </p>
  {#if !url}<p class="small dim no-print">{t('gift.secret')}</p>{/if}
</div>

<style>
  div {
    padding-block: var(--s5) var(--s7);
  }
</style>
