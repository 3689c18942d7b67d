<!-- Says why an unmatched credit may be meant for an order. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import Filled from '$lib/components/Filled.svelte';
  import { t } from 'texts:admin-bank';

  let { suggestion }: { suggestion: Schemas['BankCreditSuggestion'] } = $props();
  const { booking_reference: reference, buyer, invoice, recorded } = $derived(suggestion);
  const reason = $derived(recorded ? 'recorded' : invoice ? 'invoice' : 'reference');
</script>

<span class="small dim" data-suggestion>
  <Filled text={t(`bank.suggestion.${reason}`)} name={buyer || reference} number={invoice ?? reference} />
  {#if suggestion.nothing_due}{t('bank.suggestion.nothing_due')}{/if}
</span>

<style>
  span {
    display: block;
    font-weight: 400;
  }
</style>
