<!-- Moving in from another system: its steps, or the import of one list. -->
<script lang="ts">
  import { word } from 'texts:admin-lists';
  import { say } from '$lib/i18n/words.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import MoveInStepsPage from './MoveInStepsPage.svelte';

  let { id }: { id: string } = $props();
  const LISTS = {
    customers: () => import('$admin/imports/customers/CustomerImportPage.svelte'),
    subscribers: () => import('./MoveInSubscribersPage.svelte'),
    members: () => import('$admin/subscriptions/member-import/MemberImportPage.svelte'),
  };
  const load = $derived(Object.entries(LISTS).find(([name]) => name === id)?.[1]);
</script>

{#if load}
  {#await load()}
    <div class="skeleton" aria-hidden="true"><div></div></div>
  {:then { default: List }}<List id="" back={{ href: '/admin/move-in', name: word('lists.move_in') }} />
  {:catch}
    <Head title={say('problem.title')} />
    <button class="button" type="button" onclick={() => location.reload()}>{say('retry')}</button>
  {/await}
{:else}<MoveInStepsPage />{/if}
