<!-- Asks whose data is to be deleted, when several customers have the address. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { contactLine, customerName, customersAt } from '$admin/shared/customers/customer';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import CustomerEraseButton from './CustomerEraseButton.svelte';
  import KeptRecordsNotice from './KeptRecordsNotice.svelte';
  import { t } from 'texts:admin-privacy';

  let { email }: { email: string } = $props();
  const people = new Query(() => email, customersAt);
  const erased: Record<string, Schemas['Erasure']> = $state({});
</script>

<p role="alert">{t('privacy.shared', { email })}</p>
{#if people.problem}<Refusal problem={people.problem} retry={people.reload} />{/if}
{#each people.value ?? [] as customer (customer.id)}
  {const name = $derived(customerName(customer))}
  {const found = $derived(erased[customer.id])}
  <div class="slip row" data-person>
    {#if found}
      <div role="status">{t('privacy.done', { email: name })}<KeptRecordsNotice {found} /></div>
    {:else}
      <span class="who">
        <a href="/admin/customer/{customer.id}">{name}</a><br />
        <span class="small dim">{contactLine(customer)}</span>
      </span>
      <CustomerEraseButton
        {customer}
        label="{t('privacy.do')}…"
        onerased={(result: Schemas['Erasure']) => (erased[customer.id] = result)}
      />
    {/if}
  </div>
{/each}

<style>
  .slip {
    margin: 0;
  }
  p,
  .who {
    flex: 1 1 12rem;
    overflow-wrap: anywhere;
  }
</style>
