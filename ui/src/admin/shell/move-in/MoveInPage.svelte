<!-- Moving in from another system: its steps, or the import of one list. -->
<script lang="ts">
  import { t } from 'texts:admin-lists';
  import Head from '$admin/shared/navigation/Head.svelte';
  import MoveInStepsPage from './MoveInStepsPage.svelte';

  let { id }: { id: string } = $props();
  const LISTS = {
    customers: () => import('$admin/imports/customers/CustomerImportPage.svelte'),
    subscribers: () => import('./MoveInSubscribersPage.svelte'),
    members: () => import('$admin/subscriptions/member-import/MemberImportPage.svelte'),
    gifts: () => import('$admin/imports/gift-vouchers/GiftImportPage.svelte'),
  };
  const load = $derived(Object.entries(LISTS).find(([name]) => name === id)?.[1]);
</script>

{#if load}
  {#await load()}
    <div class="skeleton" aria-hidden="true"><div></div></div>
  {:then { default: List }}<List id="" back={{ href: '/admin/move-in', name: t('lists.move_in') }} />
  {:catch}
    <Head title={t('problem.title')} />
    <button class="button" type="button" onclick={() => location.reload()}>{t('retry')}</button>
  {/await}
{:else}<MoveInStepsPage />{/if}
