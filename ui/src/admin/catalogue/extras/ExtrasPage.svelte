<!-- The extras of a house: the list of them, or one that is created or changed. -->
<script lang="ts">
  import ExtraEditPage from './ExtraEditPage.svelte';
  import ExtraList from './ExtraList.svelte';

  let { id }: { id: string } = $props();
</script>

{#if id}<ExtraEditPage {id} />{:else}<ExtraList />{/if}
