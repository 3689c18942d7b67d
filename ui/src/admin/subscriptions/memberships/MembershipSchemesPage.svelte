<!-- The membership schemes of a house: the list of them, one that is created or changed, or the import of its members. -->
<script lang="ts">
  import { here } from '$lib/navigation/router.svelte';
  import MembershipSchemeEditPage from './MembershipSchemeEditPage.svelte';
  import MembershipSchemeListPage from './MembershipSchemeListPage.svelte';

  let { id }: { id: string } = $props();
  const isImport = $derived(new URLSearchParams(here.query).get('view') === 'import');
</script>

{#if id && isImport}
  {#await import('$admin/subscriptions/member-import/MemberImportPage.svelte') then { default: Import }}<Import
      {id}
    />{/await}
{:else if id}<MembershipSchemeEditPage {id} />{:else}<MembershipSchemeListPage />{/if}
