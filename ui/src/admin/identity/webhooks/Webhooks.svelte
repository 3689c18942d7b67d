<!-- Webhooks: the list of them, a new one, or one with its deliveries. -->
<script lang="ts">
  import List from './List.svelte';
  import One from './One.svelte';

  let { id }: { id: string } = $props();
</script>

{#if id}{#key id}<One {id} />{/key}{:else}<List />{/if}
