<!-- Sells a membership, a renewal or a gift membership without tickets, if any scheme has a price. -->
<script lang="ts">
  import { go } from '../../router.svelte';
  import type { Customer } from '../customers/customer';
  import SellAlone from '../lines/SellAlone.svelte';
  import { word } from 'texts:admin-lines';
  import type { Scheme } from './read';

  let { schemes, customer }: { schemes: Scheme[]; customer?: Customer } = $props();
  const currencies = $derived(new Set(schemes.flatMap(({ price }) => price?.currency ?? [])));
  let currency: string | undefined = $state();
</script>

{#each currencies as one (one)}
  <button class="button" type="button" onclick={() => (currency = one)}>
    {word('sell.membership')}{currencies.size > 1 ? ` (${one})` : ''}
  </button>
{/each}
{#if currency}
  {@const offer = {
    currency,
    performances: [],
    funds: [],
    schemes: schemes.filter(({ price }) => price?.currency === currency),
    hasGift: false,
  }}
  <SellAlone {offer} {customer} ondone={({ id }) => go(`/admin/order/${id}`)} onno={() => (currency = undefined)} />
{/if}
