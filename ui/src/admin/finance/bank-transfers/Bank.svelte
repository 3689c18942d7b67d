<!-- Bank transfers, and at /admin/bank/settings the account that they go to. -->
<script lang="ts">
  import Settings from './Settings.svelte';
  import Transfers from './Transfers.svelte';

  let { id }: { id: string } = $props();
</script>

{#if id === 'settings'}<Settings />{:else}<Transfers view={id} />{/if}
