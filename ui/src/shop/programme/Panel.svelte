<!-- The programme's two panels, for dates and for all other filters. They load when one is opened. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { cluster } from '$lib/api/clock';
  import { date, dayKey, languageName, localZone, money } from '$lib/i18n/format';
  import { span } from './when';
  import { tell } from 'texts:browse';

  /** `get` and `set` read and change the parameters of the URL. */
  type Props = { panel: 'dates' | 'filters'; result: Schemas['SearchResult']; get: (name: string) => string; set: (parts: Record<string, string>) => void };
  let { panel, result, get, set }: Props = $props();

  /** What most tickets here are paid in, and four steps that fit what they cost. */
  const prices = $derived(result.items.flatMap((event) => event.price_from ?? []));
  const currency = $derived(get('currency') || prices[0]?.currency || 'EUR');
  const steps = $derived.by(() => {
    const usual = prices.map((price) => price.amount).sort((a, b) => a - b)[prices.length >> 1] || 2_000;
    const unit = 10 ** Math.floor(Math.log10(usual));
    return [...new Set([...[2, 4, 6, 10].map((n) => n * unit), Number(get('price_max'))])].filter(Boolean).sort((a, b) => a - b);
  });
  const monthName = (month: string) => date(`${month}-15T12:00:00Z`, 'UTC', { month: 'long', year: 'numeric' });

  const dayAt = (ms: number) => (ms ? dayKey(new Date(ms).toISOString(), localZone) : '');
  const today = dayAt(cluster.now());
  const days = (day: string, count = 1) => span(new Date(`${day}T00:00`), 0, count, cluster.now());
  const wholeMonth = (month: string) => days(`${month}-01`, new Date(Number(month.slice(0, 4)), Number(month.slice(5)), 0).getDate());
  let last = $derived(dayAt(Date.parse(get('until')) - 1));
  let first = $derived(dayAt(Date.parse(get('from'))) || (get('until') && today));
  function apply(event: SubmitEvent): void {
    event.preventDefault();
    set({ from: first && days(first).from, until: last && days(last).until });
  }
</script>

{#if panel === 'dates'}
  <form class="stack" onsubmit={apply}>
    <div class="row">
      <label class="field"><span>{tell('filter.from')}</span><input type="date" min={today} max="9998-12-31" bind:value={first} /></label>
      <label class="field"><span>{tell('filter.until')}</span><input type="date" min={first || today} max="9998-12-31" bind:value={last} /></label>
    </div>
    <div class="row">
      <button class="button small">{tell('filter.show')}</button>
      {#each result.facets.month.map((of) => of.value).sort() as month (month)}<button class="button small quiet" type="button" onclick={() => set(wholeMonth(month))}>{monthName(month)}</button>{/each}
    </div>
  </form>
{:else}
  <div class="filters">
    {#if get('city') || result.facets.city.length > 1}<label class="field"><span>{tell('filter.city')}</span>
      <select value={get('city')} onchange={(e) => set({ city: e.currentTarget.value })}>
        <option value="">{tell('filter.any')}</option>
        {#each result.facets.city as of (of.value)}<option value={of.value}>{of.value} ({of.events})</option>{/each}
        {#if get('city') && !result.facets.city.some((c) => c.value === get('city'))}<option value={get('city')}>{get('city')}</option>{/if}
      </select>
    </label>{/if}
    <label class="field"><span>{tell('filter.language')}</span>
      <select value={get('language')} onchange={(e) => set({ language: e.currentTarget.value })}>
        <option value="">{tell('filter.any')}</option>
        {#each result.facets.language as of (of.value)}<option value={of.value}>{languageName(of.value)}</option>{/each}
      </select>
    </label>
    <label class="field"><span>{tell('filter.price')}</span>
      <select value={get('price_max')} onchange={(e) => set({ price_max: e.currentTarget.value, currency: e.currentTarget.value ? currency : '' })}>
        <option value="">{tell('filter.any')}</option>
        {#each steps as amount (amount)}<option value={String(amount)}>{tell('filter.upto', { price: money({ amount, currency }, true) })}</option>{/each}
      </select>
    </label>
    <label class="field"><span>{tell('sort')}</span>
      <select value={get('sort')} onchange={(e) => set({ sort: e.currentTarget.value, ...(e.currentTarget.value === 'price' ? { currency } : {}) })}>
        <option value="">{get('q') ? tell('sort.relevance') : tell('sort.date')}</option>
        {#if get('q')}<option value="date">{tell('sort.date')}</option>{/if}
        <option value="price">{tell('sort.price')}</option>
      </select>
    </label>
  </div>
  <label class="check"><input type="checkbox" checked={get('accessible') === 'true'} onchange={(e) => set({ accessible: e.currentTarget.checked ? 'true' : '' })} /> {tell('filter.accessible')}</label>
{/if}
