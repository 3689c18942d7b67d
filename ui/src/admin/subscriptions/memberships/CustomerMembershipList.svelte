<!-- A customer's memberships, the latest first. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Work } from '$lib/components/work.svelte';
  import type { Profile } from '$admin/shared/customers/customer';
  import Refusal from '$admin/kit/Refusal.svelte';
  import MembershipGrantDialog from './MembershipGrantDialog.svelte';
  import MembershipPeriodItem from './MembershipPeriodItem.svelte';
  import { type Membership, readMembershipsOf, type Scheme } from '$admin/shared/subscriptions/read-memberships';
  import SellMembershipButton from '$admin/shared/order-lines/SellMembershipButton.svelte';
  import { t } from 'texts:admin-memberships';

  let { customer, schemes, onchange }: { customer: Profile; schemes: Scheme[]; onchange: () => Promise<void> } =
    $props();
  const work = new Work();
  let memberships: Membership[] | undefined = $state.raw();
  let isGranting = $state(false);

  const load = () => work.do(async () => (memberships = (await readMembershipsOf(customer.id)).reverse()));
  // The page reads its customer again after every change, such as a merge.
  $effect(() => {
    if (customer) void untrack(load);
  });
</script>

<section class="slip" data-memberships>
  <div class="row">
    <h2>{t('mem.memberships')}</h2>
    <span class="row push">
      <button class="button" type="button" onclick={() => (isGranting = true)}>{t('mem.grant')}</button>
      <SellMembershipButton {schemes} {customer} />
    </span>
  </div>
  {#if work.problem}<Refusal problem={work.problem} retry={load} />{/if}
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
