<!-- A short calculation: labels on the left, figures on the right, and a rule above each total. -->
<script lang="ts">
  import type { Line } from './lines';

  let { lines }: { lines: Line[] } = $props();
</script>

<dl>
  {#each lines as line, i (i)}<div class:total={line.total}><dt>{line.name}</dt><dd translate="no">{line.value}</dd></div>{/each}
</dl>

<style>
  dl { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s1); }
  div { display: flex; justify-content: space-between; gap: var(--s4); }
  dt { min-inline-size: 0; }
  dd { font-variant-numeric: tabular-nums; white-space: nowrap; }
  .total { font-weight: 650; }
  .total:not(:first-child) { padding-block-start: var(--s1); border-block-start: 1px solid; }
</style>
