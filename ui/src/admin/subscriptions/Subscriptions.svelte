<!-- The list of subscriptions, or the form for one. -->
<script lang="ts">
  import Edit from './Edit.svelte';
  import List from './List.svelte';

  let { id }: { id: string } = $props();
</script>

{#if id}<Edit id={id === 'new' ? undefined : id} />{:else}<List />{/if}
