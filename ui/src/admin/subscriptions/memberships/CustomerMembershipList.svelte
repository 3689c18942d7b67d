<!-- A customer's memberships, the latest first. -->
<script lang="ts">
  import type { Profile } from '$admin/shared/customers/customer';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import MembershipGrantDialog from './MembershipGrantDialog.svelte';
  import MembershipPeriodItem from './MembershipPeriodItem.svelte';
  import { readMembershipsOf, type Scheme } from '$admin/shared/subscriptions/read-memberships';
  import SellMembershipButton from '$admin/shared/order-lines/SellMembershipButton.svelte';
  import { t } from 'texts:admin-memberships';

  let { customer, schemes, onchange }: { customer: Profile; schemes: Scheme[]; onchange: () => Promise<void> } =
    $props();
  // The page reads its customer again after every change, such as a merge.
  const list = new Query(
    () => customer,
    async ({ id }) => (await readMembershipsOf(id)).reverse(),
  );
  const memberships = $derived(list.value);
  let isGranting = $state(false);
</script>

<section class="slip" data-memberships>
  <div class="row">
    <h2>{t('mem.memberships')}</h2>
    <span class="row push">
      <button class="button" type="button" onclick={() => (isGranting = true)}>{t('mem.grant')}</button>
      <SellMembershipButton {schemes} {customer} />
    </span>
  </div>
  {#if list.problem}<Refusal problem={list.problem} retry={list.reload} />{/if}
  {#each memberships ?? [] as membership (membership.id)}<MembershipPeriodItem {membership} {onchange} />{/each}
  {#if memberships?.length === 0}<p class="dim">{t('mem.never')}</p>{/if}
</section>
{#if isGranting}
  <MembershipGrantDialog
    {customer}
    {schemes}
    ondone={() => onchange().then(() => (isGranting = false))}
    onno={() => (isGranting = false)}
  />
{/if}

<style>
  section {
    display: grid;
    gap: var(--s2);
  }
  section,
  h2,
  p {
    margin-block: 0;
  }
</style>
