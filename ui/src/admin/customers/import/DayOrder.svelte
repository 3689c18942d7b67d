<!-- Asks whether a file's dates begin with the day or the month. -->
<script lang="ts">
  import type { First } from '../../moving/when';
  import { word } from '../../moving/words';

  let { first = $bindable() }: { first: First } = $props();
</script>

<label class="field">
  <span>{word('moving.first')}</span>
  <select bind:value={first}>
    {#each ['day', 'month'] as const as one (one)}<option value={one}>{word(`moving.first.${one}`)}</option>{/each}
  </select>
</label>
