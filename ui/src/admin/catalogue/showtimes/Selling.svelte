<!-- How sales of dates go: when they end, how many tickets one may have, how long a basket waits, and single seats. -->
<script lang="ts">
  import SalesEndFields from './SalesEndFields.svelte';
  import type { Selling } from './series';
  import { word } from 'texts:admin-dates';

  let { of = $bindable(), isSeated }: { of: Selling; isSeated: boolean } = $props();
</script>

<div class="fields">
  <SalesEndFields bind:minutes={of.ends} />
  <label class="field"><span>{word('dates.order')}</span><input type="number" min="1" max="100" placeholder="10" bind:value={() => of.order, (value) => (of.order = String(value ?? ''))} /></label>
  <label class="field"><span>{word('dates.buyer')}</span><input type="number" min="1" max="10000" placeholder={word('dates.any')} bind:value={() => of.buyer, (value) => (of.buyer = String(value ?? ''))} /><span class="hint">{word('dates.buyer.hint')}</span></label>
  <label class="field"><span>{word('dates.basket')}</span><input type="number" min="0.5" max="120" step="0.5" placeholder="5" bind:value={() => of.basket, (value) => (of.basket = String(value ?? ''))} /><span class="hint">{word('dates.basket.hint')}</span></label>
  {#if isSeated}<label class="field"><span>{word('dates.singles')}</span>
    <select bind:value={of.singles}>{#each ['off', 'aisle_ok', 'strict'] as const as rule (rule)}<option value={rule}>{word(`dates.singles.${rule}`)}</option>{/each}</select></label>{/if}
</div>
