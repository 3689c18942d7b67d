<!-- One value per day, as bars or as a table. -->
<script lang="ts">
  import { date } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Plot from './Plot.svelte';
  import { type Day, total } from './report';
  import Twin from './Twin.svelte';
  import { word } from 'texts:admin-sales';

  /** The last of `days` is today. `column` names the values in the table; `format` is asked for a short form on the axis. */
  type Props = { title: string; column: string; days: Day[]; value: (day: Day) => number; format: (value: number, short?: boolean) => string };
  let { title, column, days, value, format }: Props = $props();

  const values = $derived(days.map(value));
  const last = $derived(days.length - 1);
  const shortDay = (i: number) => date(days[i]?.day ?? '', 'UTC', { day: 'numeric', month: 'short' });
  const longDay = (i: number) => date(days[i]?.day ?? '', 'UTC', { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' });
</script>

<Twin {title}>
  {#snippet chart()}
    <Plot {title} count={days.length} {values} {format} today={last} label={(i) => (i === last ? word('sales.today') : shortDay(i))} reading={(i) => `${longDay(i)}: ${format(values[i] ?? 0)}`}>
      {#snippet marks({ bar, picked })}
        {#each values as amount, i (i)}{#if amount > 0}<rect class:picked={i === picked} {...bar(i, 0, amount)} />{/if}{/each}
      {/snippet}
    </Plot>
  {/snippet}
  {#snippet table()}
    <thead><tr><th scope="col" aria-sort="descending">{word('sales.day')}</th><th scope="col" class="n">{column}</th></tr></thead>
    <tbody>{#each days.toReversed() as day, i (day.day)}<tr><th scope="row">{longDay(last - i)}</th><td class="n"><Exact text={format(value(day))} /></td></tr>{/each}</tbody>
    <tfoot><tr><th scope="row">{word('sales.total')}</th><td class="n"><Exact text={format(total(days, value))} /></td></tr></tfoot>
  {/snippet}
</Twin>

<style>
  rect { fill: var(--accent); }
  .picked { fill: var(--ink); }
  @media (forced-colors: active) { rect { fill: CanvasText; } .picked { fill: Highlight; } }
</style>
