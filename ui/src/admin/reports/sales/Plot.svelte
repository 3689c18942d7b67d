<!-- The frame of a chart: grid lines, labels and the reading of one column. A hidden slider lets keyboards and screen readers step
     through the columns. `marks` draws the data, in a space of 100 by 100. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { gridLines, labelled } from './axes';

  type Box = { x: number; y: number; width: number; height: number };
  type Scales = { x: (column: number) => number; y: (value: number) => number; bar: (column: number, from: number, to: number) => Box; picked?: number };
  type Props = {
    title: string;
    count: number;
    /** All values that have to fit. */
    values: number[];
    /** The column that is read first, and whose label stands out. */
    today?: number;
    /** The column that always has a label; the last one by default. */
    anchor?: number | undefined;
    format: (value: number, short?: boolean) => string;
    label: (column: number) => string;
    reading: (column: number) => string;
    marks: Snippet<[Scales]>;
  };
  let { title, count, values, today, anchor, format, label, reading, marks }: Props = $props();
  /** The room that a label needs, and the width of the widest bar. */
  const [LABEL_PX, BAR_PX] = [84, 96];

  let width = $state(0);
  let picked: number | undefined = $state();

  const at = $derived(Math.min(picked ?? today ?? count - 1, count - 1));
  const lines = $derived(gridLines(Math.max(...values), Math.min(...values)));
  const [bottom, top] = $derived([lines[0] ?? 0, lines.at(-1) ?? 1]);
  const filled = $derived(width / count < 4 ? 1 : Math.min(0.7, (BAR_PX * count) / width));
  const margin = $derived(Math.max(...lines.map((line) => format(line, true).length)) + 1);

  const x = (column: number) => ((column + 0.5) / count) * 100;
  const y = (value: number) => ((top - value) / (top - bottom)) * 100;
  const bar = (column: number, from: number, to: number): Box => ({ x: x(column - filled / 2), y: y(Math.max(from, to)), width: (filled / count) * 100, height: Math.abs(y(from) - y(to)) });
  function point(event: PointerEvent & { currentTarget: Element }): void {
    const box = event.currentTarget.getBoundingClientRect();
    picked = Math.max(0, Math.floor(((event.clientX - box.left) / box.width) * count));
  }
</script>

<div class="in chart">
  <input class="vh" type="range" min="0" max={count - 1} value={at} aria-label={title} aria-valuetext={reading(at)} onfocus={() => (picked = at)} oninput={(e) => (picked = e.currentTarget.valueAsNumber)} onblur={() => (picked = undefined)} />
  <p class="no-print" aria-hidden="true"><span class="keys"><span><kbd>←</kbd><kbd>→</kbd></span></span><span class="push"><Exact text={reading(at)} /></span></p>
  <div class="plot" translate="no" style:margin-inline-start="{margin}ch" bind:clientWidth={width}>
    <svg class="frame" aria-hidden="true" onpointerdown={point} onpointermove={point} onpointerleave={(e) => { if (e.pointerType === 'mouse') picked = undefined; }}>
      {#if picked !== undefined}<rect x="{x(at - 0.5)}%" width="{100 / count}%" height="100%" />{/if}
      {#each lines as line (line)}
        <line class:base={!line} x2="100%" y1="{y(line)}%" y2="{y(line)}%" />
        <text x="-6" y="{y(line)}%" dy="0.35em" text-anchor="end">{format(line, true)}</text>
      {/each}
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" overflow="visible">{@render marks({ x, y, bar, picked: picked === undefined ? undefined : at })}</svg>
      {#each labelled(count, Math.floor(width / LABEL_PX), anchor) as i (i)}
        <text class:today={i === today} x="{x(i)}%" y="100%" dy="1.5em" text-anchor="middle">{label(i)}</text>
      {/each}
    </svg>
  </div>
</div>

<style>
  .chart { position: relative; padding-block-start: var(--s2); }
  .chart:has(:focus-visible) { outline: 2px solid var(--focus); outline-offset: -2px; }
  .chart:not(:has(:focus-visible)) .keys { display: none; }
  p { display: flex; max-inline-size: none; margin: 0 0 var(--s3); font-variant-numeric: tabular-nums; }
  .plot { margin: 0 var(--s2) 1.5em; font-size: var(--t-xs); }
  .frame { display: block; inline-size: 100%; block-size: 10rem; overflow: visible; shape-rendering: crispEdges; touch-action: pan-y pinch-zoom; }
  text { fill: var(--ink-2); }
  line { stroke: var(--hair); }
  rect { fill: var(--accent-soft); }
  .base { stroke: var(--ink); }
  .today { fill: var(--ink); font-weight: 650; }
  @media (forced-colors: active) { text, .today { fill: CanvasText; } rect { fill: none; } }
</style>
