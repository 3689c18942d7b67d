<!-- The gift vouchers, and at /admin/gifts/shop how they are sold online. -->
<script lang="ts">
  import List from './List.svelte';
  import Shop from './Shop.svelte';

  let { id }: { id: string } = $props();
</script>

{#if id === 'shop'}<Shop />{:else}<List {id} />{/if}
