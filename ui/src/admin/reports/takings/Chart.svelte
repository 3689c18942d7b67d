<!-- Takings as bars, split into online and other sales: upright along time, and otherwise the largest rows one below the other. -->
<script lang="ts">
  import { date } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { amountIn, calendarDay, count } from '$admin/kit/money/format';
  import { netTickets } from '$admin/reports/sales/pace';
  import Plot from '$admin/reports/sales/Plot.svelte';
  import { everyDay, type Row, type Section, stacked } from './figures';
  import type { Grouping } from '$admin/shared/reports/filter';
  import { rowName } from './names';
  import { word } from 'texts:admin-reports';

  /** With `countsTickets`, the bars are tickets less returns, in one colour. */
  type Props = { section: Section; by: Grouping; title: string; countsTickets?: boolean };
  let { section, by, title, countsTickets = false }: Props = $props();
  const LARGEST = 8;
  const SHORT = { day: 'numeric', month: 'short' } as const;

  const amount: (value: number, short?: boolean) => string = $derived(countsTickets ? count : amountIn(section.currency));
  const overTime = $derived(by === 'day' || by === 'showtime');

  /** Refunds are drawn by their size, since all of them reduce the takings. */
  function barOf(row: Row | undefined, name: string, label = '') {
    if (countsTickets && row) {
      const tickets = netTickets(row.figures);
      return { name, label, takings: tickets, online: tickets, parts: stacked(tickets, 0) };
    }
    const sign = by === 'reason' ? -1 : 1;
    const { takings = 0, online = 0 } = row?.figures ?? {};
    return { name, label, takings, online, parts: stacked(sign * online, sign * (takings - online)) };
  }
  const all = $derived.by(() => {
    const { rows } = section;
    if (by === 'day') {
      const days = new Map(rows.map((row) => [row.key, row]));
      return everyDay([...days.keys()]).map((day) => barOf(days.get(day), calendarDay(day), date(day, 'UTC', SHORT)));
    }
    if (by === 'showtime') return rows.filter((row) => row.starts_at).map((row) => barOf(row, rowName(by, row), date(row.starts_at ?? '', row.zone ?? 'UTC', SHORT)));
    return rows.filter((row) => (by === 'reason' ? row.figures.takings < 0 : countsTickets || row.figures.takings)).map((row) => barOf(row, rowName(by, row))).sort((a, b) => Math.abs(b.takings) - Math.abs(a.takings));
  });
  const bars = $derived(overTime ? all : all.slice(0, LARGEST));
  const values = $derived(bars.flatMap(({ parts }) => parts.flat()));
  const [least, most] = $derived([Math.min(0, ...values), Math.max(1, ...values)]);
  const share = (value: number) => `${(value / (most - least)) * 100}%`;
  const reading = (i: number) => word('reports.chart.reading', { name: bars[i]?.name ?? '', takings: amount(bars[i]?.takings ?? 0), online: amount(bars[i]?.online ?? 0) });
</script>

{#if bars.length > 1}
  <div class="chart">
    {#if overTime}
      <Plot {title} count={bars.length} {values} format={amount} label={(i) => bars[i]?.label ?? ''} {reading}>
        {#snippet marks({ bar })}
          {#each bars as { parts }, i (i)}{#each parts as [from, to], part (part)}<rect class:other={part} {...bar(i, from, to)} />{/each}{/each}
        {/snippet}
      </Plot>
    {:else}
      <div class="ranking" aria-hidden="true">
        {#each bars as { name, takings, parts }, i (i)}
          <span class="name">{name}</span>
          <svg>{#each parts as [from, to], part (part)}<rect class:other={part} x={share(Math.min(from, to) - least)} width={share(Math.abs(to - from))} height="100%" />{/each}</svg>
          <span class="num"><Exact text={amount(takings)} /></span>
        {/each}
      </div>
    {/if}
    <div class="legend" aria-hidden="true">
      {#if !countsTickets}
        <span><svg><rect width="100%" height="100%" /></svg>{word('reports.channel.online')}</span>
        <span><svg><rect class="other" width="100%" height="100%" /></svg>{word('reports.chart.other')}</span>
      {/if}
      {#if bars.length < all.length}<span class="push">{word('reports.chart.largest', { n: bars.length })}</span>{/if}
    </div>
  </div>
{/if}

<style>
  .chart { padding: var(--s3) var(--s4); border-block-end: 1px solid var(--hair); break-inside: avoid; }
  .ranking { display: grid; grid-template-columns: fit-content(35%) minmax(0, 1fr) auto; align-items: center; gap: var(--s2) var(--s3); }
  .ranking svg { inline-size: 100%; block-size: 0.875rem; }
  .name { overflow-wrap: anywhere; }
  .num { text-align: end; }
  .legend { padding-block-start: var(--s3); }
  .legend span { display: inline-flex; align-items: center; gap: var(--s2); }
  .legend svg { inline-size: 0.625rem; block-size: 0.625rem; }
  rect { fill: var(--accent); }
  .other { fill: color-mix(in srgb, var(--accent) 45%, var(--card)); }
  @media (forced-colors: active) { rect { fill: CanvasText; } .other { fill: GrayText; } }
</style>
