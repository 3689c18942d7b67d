<!-- The numbers of some lines of the file. A long list is folded away behind their count. -->
<script lang="ts">
  import { linesText } from './words';
  import { t } from 'texts:admin-moving';

  let { lines }: { lines: number[] } = $props();

  const UNFOLDED_CHARS = 80;
  const text = $derived(linesText(lines));
</script>

{#if text.length > UNFOLDED_CHARS}
  <details>
    <summary>{t('moving.lines.count', { n: new Set(lines).size })}</summary>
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
