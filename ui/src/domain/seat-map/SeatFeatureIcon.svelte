<!-- The symbol for a wheelchair space, a companion seat or a restricted view. Screen readers are told in words. -->
<script lang="ts">
  import { COMPANION, RESTRICTED, WHEELCHAIR } from './house';
  import WheelchairIcon from './WheelchairIcon.svelte';

  let { attributes }: { attributes: number } = $props();
</script>

{#snippet icon(path: string)}<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d={path} /></svg>{/snippet}

{#if attributes & WHEELCHAIR}
  <WheelchairIcon />
{:else if attributes & RESTRICTED}
  {@render icon('M2 12q10-13 20 0q-10 13-20 0M4 21 20 3')}
{:else if attributes & COMPANION}
  {@render icon('M8 7a4 4 0 1 0 8 0a4 4 0 1 0-8 0M5 21a7 7 0 0 1 14 0')}
{/if}
