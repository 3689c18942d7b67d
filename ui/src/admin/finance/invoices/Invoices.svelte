<!-- The invoices, and at /admin/invoices/settings what is printed on them. -->
<script lang="ts">
  import List from './List.svelte';
  import Settings from './Settings.svelte';

  let { id }: { id: string } = $props();
</script>

{#if id === 'settings'}<Settings />{:else}<List />{/if}
