<!-- Vouchers: the list of them, or one that is made or changed. -->
<script lang="ts">
  import Edit from './Edit.svelte';
  import List from './List.svelte';

  let { id }: { id: string } = $props();
</script>

{#if id}<Edit {id} />{:else}<List />{/if}
