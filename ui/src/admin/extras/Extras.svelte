<!-- The extras of a house: the list of them, or one that is created or changed. -->
<script lang="ts">
  import EditExtra from './EditExtra.svelte';
  import ExtraList from './ExtraList.svelte';

  let { id }: { id: string } = $props();
</script>

{#if id}<EditExtra {id} />{:else}<ExtraList />{/if}
