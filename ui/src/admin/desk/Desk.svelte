<!-- The desk: without a date, the dates to choose from; with one, selling for it. -->
<script lang="ts">
  import ChooseDate from './ChooseDate.svelte';
  import DeskFor from './DeskFor.svelte';
  import { leaveSale } from './items.svelte';

  let { id }: { id: string } = $props();
  $effect(() => () => {
    if (!location.pathname.startsWith('/admin/desk')) leaveSale();
  });
</script>

{#if id}<DeskFor {id} />{:else}<ChooseDate />{/if}
