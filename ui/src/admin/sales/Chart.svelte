<!-- One value per day, as bars or as a table. A hidden slider lets keyboards and screen readers step through the bars. -->
<script lang="ts">
  import { date } from '../../i18n/format';
  import Exact from '../../parts/Exact.svelte';
  import { gridLines, labelled } from './axes';
  import { type Day, total } from './report';
  import { word } from './words';

  /** The last of `days` is today. `column` names the values in the table; `format` is asked for a short form on the axis. */
  type Props = { title: string; column: string; days: Day[]; value: (day: Day) => number; format: (value: number, short?: boolean) => string };
  let { title, column, days, value, format }: Props = $props();
  const id = $props.id();
  /** The room that the label of a day needs. */
  const LABEL_PX = 84;

  let asTable = $state(false);
  let width = $state(0);
  let picked: number | undefined = $state();

  const values = $derived(days.map(value));
  const last = $derived(days.length - 1);
  const at = $derived(Math.min(picked ?? last, last));
  const lines = $derived(gridLines(Math.max(...values)));
  const top = $derived(lines.at(-1) ?? 1);
  const gap = $derived(width / days.length < 4 ? 0 : 0.3);
  const reading = $derived(`${longDay(at)}: ${format(values[at] ?? 0)}`);

  const x = (bars: number) => `${(bars / days.length) * 100}%`;
  const y = (amount: number) => `${(amount / top) * 100}%`;
  const shortDay = (i: number) => date(days[i]?.day ?? '', 'UTC', { day: 'numeric', month: 'short' });
  function longDay(i: number): string {
    return date(days[i]?.day ?? '', 'UTC', { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' });
  }
  function point(event: PointerEvent & { currentTarget: Element }): void {
    const box = event.currentTarget.getBoundingClientRect();
    picked = Math.max(0, Math.floor(((event.clientX - box.left) / box.width) * days.length));
  }
</script>

<section class="card" aria-labelledby={id}>
  <header>
    <h2 {id}>{title}</h2>
    <span class="either push no-print" role="group" aria-label={word('sales.view')}>
      <button type="button" aria-pressed={!asTable} onclick={() => (asTable = false)}>{word('sales.chart')}</button>
      <button type="button" aria-pressed={asTable} onclick={() => (asTable = true)}>{word('sales.table')}</button>
    </span>
  </header>
  {#if asTable}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex: a long table must scroll by keyboard -->
    <div class="table-scroll" tabindex="0" role="group" aria-labelledby={id}>
      <table class="list-table">
        <thead><tr><th scope="col" aria-sort="descending">{word('sales.day')}</th><th scope="col" class="n">{column}</th></tr></thead>
        <tbody>{#each days.toReversed() as day, i (day.day)}<tr><th scope="row">{longDay(last - i)}</th><td class="n"><Exact text={format(value(day))} /></td></tr>{/each}</tbody>
        <tfoot><tr><th scope="row">{word('sales.total')}</th><td class="n"><Exact text={format(total(days, value))} /></td></tr></tfoot>
      </table>
    </div>
  {:else}
    <div class="in chart">
      <input class="vh" type="range" min="0" max={last} value={at} aria-labelledby={id} aria-valuetext={reading} onfocus={() => (picked = at)} oninput={(e) => (picked = e.currentTarget.valueAsNumber)} onblur={() => (picked = undefined)} />
      <p aria-hidden="true"><span class="keys"><span><kbd>←</kbd><kbd>→</kbd> {word('sales.day')}</span></span><span class="push"><Exact text={reading} /></span></p>
      <div class="plot" translate="no" style:margin-inline-start="{format(top, true).length + 1}ch" bind:clientWidth={width}>
        <svg aria-hidden="true" onpointerdown={point} onpointermove={point} onpointerleave={(e) => { if (e.pointerType === 'mouse') picked = undefined; }}>
          {#if picked !== undefined}<rect class="cursor" x={x(at)} width={x(1)} height="100%" />{/if}
          {#each lines as line (line)}
            <line class:base={!line} x2="100%" y1={y(top - line)} y2={y(top - line)} />
            <text x="-6" y={y(top - line)} dy="0.35em" text-anchor="end">{format(line, true)}</text>
          {/each}
          {#each values as amount, i (i)}
            {#if amount > 0}<rect class:picked={picked !== undefined && i === at} x={x(i + gap / 2)} y={y(top - amount)} width={x(1 - gap)} height={y(amount)} />{/if}
          {/each}
          {#each labelled(days.length, Math.floor(width / LABEL_PX)) as i (i)}
            <text class:today={i === last} x={x(i + 0.5)} y="100%" dy="1.5em" text-anchor="middle">{i === last ? word('sales.today') : shortDay(i)}</text>
          {/each}
        </svg>
      </div>
    </div>
  {/if}
</section>

<style>
  .chart { position: relative; padding-block-start: var(--s2); }
  .chart:has(:focus-visible) { outline: 2px solid var(--focus); outline-offset: -2px; }
  .chart:not(:has(:focus-visible)) .keys { display: none; }
  p { display: flex; max-inline-size: none; margin: 0 0 var(--s3); font-variant-numeric: tabular-nums; }
  .plot { margin: 0 var(--s2) 1.5em; font-size: var(--t-xs); }
  svg { display: block; inline-size: 100%; block-size: 10rem; overflow: visible; shape-rendering: crispEdges; touch-action: pan-y pinch-zoom; }
  text { fill: var(--ink-2); }
  line { stroke: var(--hair); }
  rect { fill: var(--accent); }
  .base { stroke: var(--ink); }
  .cursor { fill: var(--accent-soft); }
  .picked, .today { fill: var(--ink); }
  .today { font-weight: 650; }
  table { inline-size: 100%; }
  @media screen { .table-scroll { max-block-size: 22rem; } }
  @media (forced-colors: active) { text, rect, .today { fill: CanvasText; } .picked { fill: Highlight; } .cursor { fill: none; } }
</style>
