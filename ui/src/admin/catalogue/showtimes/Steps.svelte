<!-- The way from an event without dates to its first one on sale. It is gone once there is one. -->
<script lang="ts">
  import type { Showtime } from './series';
  import { word } from 'texts:admin-dates';

  let { event, dates, at }: { event: string; dates: Pick<Showtime, 'state' | 'price_tiers'>[]; at: 'dates' | 'prices' } = $props();
  const STEPS = ['dates', 'prices', 'sale'] as const;
  const isDone = $derived({
    dates: dates.length > 0,
    prices: dates.some((of) => of.price_tiers.some((tier) => tier.categories.length)),
    sale: dates.some((of) => of.state !== 'draft'),
  });
</script>

{#if !isDone.sale}
  <ol class="plain steps" aria-label={word('dates.steps')}>
    {#each STEPS as step, nth (step)}
      <li class:done={isDone[step] && step !== at} aria-current={step === at ? 'step' : undefined}><span class="nth" aria-hidden="true">{isDone[step] && step !== at ? '✓' : nth + 1}</span>
        {#if step !== at && step !== 'sale' && (isDone[step] || isDone.dates)}<a href="/admin/{step}/{event}">{word(`dates.step.${step}`)}</a>{:else}{word(`dates.step.${step}`)}{/if}</li>
    {/each}
  </ol>
{/if}

<style>
  .steps { display: flex; flex-wrap: wrap; gap: var(--s2); margin-block: 0 var(--gap); }
  li { flex: 1 1 8rem; display: flex; align-items: center; gap: var(--s2); min-block-size: var(--control); margin: 0; padding: 0; border: 0; border-block-end: 2px solid var(--hair); color: var(--ink-2); }
  .nth { display: grid; place-items: center; inline-size: 1.25rem; block-size: 1.25rem; flex: none; border: 1px solid var(--line); border-radius: 50%; font-size: 0.6875rem; font-weight: 650; }
  .done { color: var(--ink); border-color: var(--accent); }
  .done .nth { color: var(--accent); border-color: var(--accent); }
  [aria-current] { color: var(--ink); font-weight: 650; border-color: var(--accent); }
  [aria-current] .nth { background: var(--accent); border-color: var(--accent); color: var(--on-accent); }
</style>
