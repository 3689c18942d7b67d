<!-- The answers to a suggested duplicate. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { type Customer, type Details, pairOf, pathOf, type Profile } from '$admin/shared/customers/customer';
  import CustomerMergeDialog from './CustomerMergeDialog.svelte';
  import { t } from 'texts:admin-customers';

  let { customer, other, ondone }: { customer: Customer; other: Customer; ondone: (kept?: Profile) => unknown } =
    $props();
  const work = new Work();
  let isMerging = $state(false);
  const dismiss = () =>
    work.do(async () => {
      await given(client.DELETE('/api/v1/customers/{customer}/duplicates/{other}', pairOf(customer.id, other.id)));
      await ondone();
    });
  const joinHousehold = () =>
    work.do(async () => {
      // Whoever lives with others already stays with them.
      const [joiner, host] = other.household_members?.length ? [customer, other] : [other, customer];
      const body = { household: host.id } as Details;
      await given(client.PATCH('/api/v1/customers/{customer}', { ...pathOf(joiner.id), body }));
      await ondone();
    });
</script>

<div class="row push">
  <button class="button" type="button" disabled={work.busy} onclick={dismiss}>{t('cus.not_same')}</button>
  <button class="button" type="button" disabled={work.busy} onclick={joinHousehold}>
    {t('cus.same_household')}
  </button>
  <button class="button" type="button" onclick={() => (isMerging = true)}>{t('cus.merge.review')}</button>
</div>
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if isMerging}<CustomerMergeDialog pair={[customer, other]} {ondone} onno={() => (isMerging = false)} />{/if}
