<!-- A date's sales against other dates of the same event, by days before the show. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import { dayKey } from '$lib/i18n/format';
  import { Work } from '$lib/components/work.svelte';
  import { count } from '$admin/kit/money/format';
  import { dayAt } from '$admin/kit/time/days';
  import type { Listed } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { readReport } from '$admin/reports/takings/reading';
  import { comparable, type Curve, curveOf, type Point, pointsOf } from './pace';
  import Plot from './Plot.svelte';
  import Twin from './Twin.svelte';
  import { word } from 'texts:admin-sales';

  let { date, dates }: { date: Listed; dates: Listed[] } = $props();
  const REFRESH_MS = 60_000;
  const work = new Work();
  const title = $derived(word('sales.pace'));

  let points: Point[] = $state.raw([]);
  const today = $derived(points.findLastIndex((point) => point.mine !== undefined));
  const current = $derived(points[today]);

  async function read({ id, zone, starts_at }: Listed): Promise<Curve> {
    const time_zone = zone ?? 'UTC';
    const { sections } = await readReport({ by: 'day', showtime: id, time_zone });
    return curveOf(sections, dayKey(starts_at, time_zone), dayAt(now(), time_zone));
  }
  const load = () => work.do(async () => {
    const others = comparable(date, dates);
    if (others.length) points = pointsOf(...(await Promise.all([read(date), Promise.all(others.map(read))])));
  });
  repeat(REFRESH_MS, load);

  const shown = (tickets: number | undefined) => (tickets === undefined ? '–' : count(tickets));
  const when = (before = 0) => (before ? word('sales.pace.before', { n: before }) : word('sales.pace.day'));
  const reading = (i: number) => word('sales.pace.reading', { when: when(points[i]?.before), mine: shown(points[i]?.mine), average: shown(points[i]?.average) });
  function range({ others }: Point): string {
    const known = others.filter((tickets) => tickets !== undefined);
    return known.length ? [...new Set([Math.min(...known), Math.max(...known)])].map(count).join(' – ') : '–';
  }
</script>

{#if work.problem}<Refusal problem={work.problem} retry={load} />{/if}
{#if current}
  {@const lead = (current.mine ?? 0) - (current.average ?? 0)}
  <Twin {title} answer={current.average === undefined ? word('sales.pace.first') : word(lead > 0 ? 'sales.pace.ahead' : lead < 0 ? 'sales.pace.behind' : 'sales.pace.level', { n: Math.abs(lead) })}>
    {#snippet chart()}
      <Plot {title} count={points.length} values={points.flatMap((point) => [point.mine, ...point.others].map((tickets) => tickets ?? 0))} {today} format={count} label={(i) => count(points[i]?.before ?? 0)} {reading}>
        {#snippet marks({ x, y })}
          {@const line = (values: (number | undefined)[]) => values.flatMap((value, i) => (value === undefined ? [] : `${x(i)},${y(value)}`)).join(' ')}
          {#each current.others.keys() as n (n)}<polyline class="other" points={line(points.map((point) => point.others[n]))} />{/each}
          <polyline class="average" points={line(points.map((point) => point.average))} />
          <polyline class="mine" points={line(points.map((point) => point.mine))} />
        {/snippet}
      </Plot>
      <footer class="legend">
        {#each ['mine', 'average', 'other'] as const as series (series)}
          <span><svg aria-hidden="true"><polyline class={series} points="0,4 24,4" /></svg>{word(`sales.pace.${series}`, { n: current.others.length })}</span>
        {/each}
        <span class="push">{word('sales.pace.axis')}</span>
      </footer>
    {/snippet}
    {#snippet table()}
      <thead><tr><th scope="col">{word('sales.pace.axis')}</th><th scope="col" class="n">{word('sales.pace.mine')}</th><th scope="col" class="n">{word('sales.pace.average')}</th><th scope="col" class="n">{word('sales.pace.other', { n: current.others.length })}</th></tr></thead>
      <tbody>
        {#each points.toReversed() as point (point.before)}
          <tr aria-current={point === current ? 'date' : undefined}><th scope="row">{count(point.before)}</th><td class="n">{shown(point.mine)}</td><td class="n">{shown(point.average)}</td><td class="n">{range(point)}</td></tr>
        {/each}
      </tbody>
    {/snippet}
  </Twin>
{/if}

<style>
  polyline { fill: none; stroke-linejoin: round; vector-effect: non-scaling-stroke; shape-rendering: geometricPrecision; }
  .other { stroke: var(--line); stroke-opacity: 0.6; }
  .average { stroke: var(--ink); stroke-width: 1.5; stroke-dasharray: 5 4; }
  .mine { stroke: var(--accent); stroke-width: 3; }
  .legend span { display: inline-flex; align-items: center; gap: var(--s2); }
  .legend svg { inline-size: 24px; block-size: 8px; }
  @media (forced-colors: active) { .other, .average { stroke: CanvasText; } .mine { stroke: Highlight; } }
</style>
