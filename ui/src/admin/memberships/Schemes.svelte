<!-- The membership schemes of a house: the list of them, one that is created or changed, or the import of its members. -->
<script lang="ts">
  import { here } from '../../router.svelte';
  import EditScheme from './EditScheme.svelte';
  import SchemeList from './SchemeList.svelte';

  let { id }: { id: string } = $props();
  const isImport = $derived(new URLSearchParams(here.query).get('view') === 'import');
</script>

{#if id && isImport}
  {#await import('./import/Import.svelte') then { default: Import }}<Import {id} />{/await}
{:else if id}<EditScheme {id} />{:else}<SchemeList />{/if}
