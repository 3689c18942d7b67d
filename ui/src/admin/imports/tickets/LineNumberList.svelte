<!-- The numbers of some lines of the file. A long list is folded away behind their count. -->
<script lang="ts">
  import { linesText, word } from './words';

  let { lines }: { lines: number[] } = $props();

  const UNFOLDED_CHARS = 80;
  const text = $derived(linesText(lines));
</script>

{#if text.length > UNFOLDED_CHARS}
  <details>
    <summary>{word('moving.lines.count', { n: new Set(lines).size })}</summary>
    {text}
  </details>
{:else}
  <span>{text}</span>
{/if}

<style>
  summary {
    cursor: pointer;
  }
</style>
