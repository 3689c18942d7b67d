<!-- Tells of dates on which the chosen seats cannot be had, before they are held. -->
<script lang="ts">
  import type { Selection } from '$shop/seat-picker/selection.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { placesLine } from './subscription-text';
  import { includedDates, type Offer } from '$domain/subscriptions/offer';
  import { t } from 'texts:subscriptions';

  let { selection, sale }: { selection: Selection; sale: { offer: Offer; substituted: number[] } } = $props();
  const affected = $derived(selection.lines.filter(({ seat = -1 }) => sale.substituted.includes(seat)));
  const elsewhere = $derived(includedDates(sale.offer).filter(({ other_venue }) => other_venue).length);
</script>

<div role="status">
  {#if affected.length || (elsewhere && selection.seats.size)}
    <p class="note warn" data-substitutes>
      {#if affected.length}<Filled text={t('season.pick.substitute')} seats={placesLine(affected)} />{/if}
      {#if elsewhere}{t('season.pick.elsewhere', { n: elsewhere })}{/if}
      {t('season.pick.shown')}
    </p>
  {/if}
</div>

<style>
  p {
    max-inline-size: none;
    font-size: var(--t-xs);
  }
</style>
