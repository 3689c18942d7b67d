<!-- All prices at once, cheapest first, each with what is left. Choosing one filters the plan. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import UsualPrice from '$lib/components/UsualPrice.svelte';
  import { WHEELCHAIR } from '$domain/seat-map/house';
  import WheelchairIcon from '$domain/seat-map/WheelchairIcon.svelte';
  import type { Filter, Selection } from './selection.svelte';
  import { t } from 'texts:seats';

  let { selection, onfilter }: { selection: Selection; onfilter: (filter: Filter) => void } = $props();

  const chips = $derived.by(() => {
    const { house, live } = selection;
    void [live.version, selection.offers];
    const left = house.tiers.map(() => 0);
    let spaces = 0;
    for (let i = 0; i < house.count; i++) {
      if (!house.isFree(i)) continue;
      left[house.tier[i] as number]! += 1;
      spaces += (house.attributes[i] as number) & WHEELCHAIR;
    }
    const inWords = (n: number) => (!house.known ? '…' : n ? t('pick.left', { n }) : t('state.soldout'));
    const prices = house.tiers.flatMap(({ name: own, types: [type] }, tier) => {
      const name = inLanguage(own);
      const areas = house.areas.filter((area) => area.tier === tier);
      const hasSeats = house.tier.includes(tier);
      if (!type || (!hasSeats && !areas.length)) return [];
      const n = areas.reduce((sum, area) => sum + live.availableIn(area), left[tier] ?? 0);
      const usual = type.usual && money(type.usual.total, true);
      return { tier, name, price: money(type.total, true), usual, more: !hasSeats && n ? name : inWords(n) };
    });
    return { prices: prices.reverse(), spaces: house.attributes.some((is) => is & WHEELCHAIR) && inWords(spaces) };
  });

  const toggle = (filter: Filter) => onfilter(selection.filter === filter ? undefined : filter);
</script>

<div class="legend" role="group" aria-label={t('pick.prices')}>
  {#each chips.prices as { tier, name, price, usual, more } (tier)}
    <button type="button" class="chip" aria-pressed={selection.filter === tier} onclick={() => toggle(tier)}>
      <b><span class="swatch" data-tier={Math.min(tier, 4)}></span><Exact text={price} /></b>
      <UsualPrice price={usual} />
      {#if more !== name}<span class="vh">{name},</span>{/if}
      <span class="dim">{more}</span>
    </button>
  {/each}
  {#if chips.spaces}
    <button
      type="button"
      class="chip"
      aria-pressed={selection.filter === 'wheelchair'}
      onclick={() => toggle('wheelchair')}
    >
      <b>
        <WheelchairIcon />
      </b>
      <span class="vh">{t('only.wheelchair')},</span>
      <span class="dim">{chips.spaces}</span>
    </button>
  {/if}
</div>

<style>
  .legend {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1);
  }
  .chip {
    flex: 1 1 auto;
    flex-direction: column;
    justify-content: center;
    gap: 1px;
    min-inline-size: var(--chip, 2.75rem);
    padding: var(--s1);
    border-radius: var(--r-control);
    font-size: 0.75rem;
    font-weight: 400;
    line-height: 1.2;
  }
  b {
    display: flex;
    align-items: center;
    gap: 0.22em;
    block-size: 1.25rem;
    font: 750 var(--t-s) / 1 var(--display);
  }
  .swatch {
    inline-size: 0.625rem;
    block-size: 0.625rem;
    box-shadow: 0 0 0 1px var(--soft);
  }
</style>
