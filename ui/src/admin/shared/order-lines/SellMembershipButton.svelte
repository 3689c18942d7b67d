<!-- Sells a membership, a renewal or a gift membership without tickets, if any scheme has a price. -->
<script lang="ts">
  import { go } from '$lib/navigation/router.svelte';
  import type { Customer } from '$admin/shared/customers/customer';
  import OrderLineSellDialog from './OrderLineSellDialog.svelte';
  import { t } from 'texts:admin-lines';
  import type { Scheme } from '$admin/shared/subscriptions/read-memberships';

  let { schemes, customer }: { schemes: Scheme[]; customer?: Customer } = $props();
  const currencies = $derived(new Set(schemes.flatMap(({ price }) => price?.currency ?? [])));
  let currency: string | undefined = $state();
</script>

{#each currencies as one (one)}
  <button class="button" type="button" onclick={() => (currency = one)}>
    {t('sell.membership')}{currencies.size > 1 ? ` (${one})` : ''}
  </button>
{/each}
{#if currency}
  {const offer = $derived({
    currency,
    performances: [],
    funds: [],
    schemes: schemes.filter(({ price }) => price?.currency === currency),
    hasGift: false,
  })}
  <OrderLineSellDialog
    {offer}
    {customer}
    ondone={({ id }) => go(`/admin/order/${id}`)}
    onno={() => (currency = undefined)}
  />
{/if}
