<!-- What was paid for dates that are still to come, by event, the most first: money that a house may have to give back. -->
<script lang="ts">
  import Exact from '../../parts/Exact.svelte';
  import type { Listed } from '../programme';
  import { lessUnpaid, takings } from './events';
  import { word } from 'texts:admin-programme';

  let { dates }: { dates: Listed[] } = $props();
  const MOST = 6;
  const paid = $derived(dates.map(lessUnpaid).filter((date) => date.takings?.amount));
  const amount = (of: Listed[]) => of.reduce((n, date) => n + (date.takings?.amount ?? 0), 0);
  const events = $derived([...new Set(paid.map((date) => date.event))].map((event) => paid.filter((date) => date.event === event)).sort((a, b) => amount(b) - amount(a)));
</script>

{#if events.length}
  <section class="card">
    <header><h2>{word('programme.advance')}</h2></header>
    <dl class="in">
      {#each events.slice(0, MOST) as of (of[0]?.event)}<div><dt>{of[0]?.title}</dt><dd><Exact text={takings(of)} /></dd></div>{/each}
      {#if events.length > MOST}<div><dt class="dim">{word('programme.advance.more', { n: events.length - MOST })}</dt><dd><Exact text={takings(events.slice(MOST).flat())} /></dd></div>{/if}
      <div class="all"><dt>{word('programme.advance.all')}</dt><dd><Exact text={takings(paid)} /></dd></div>
    </dl>
  </section>
{/if}

<style>
  dl { margin: 0; display: grid; gap: var(--s1); }
  div { display: flex; justify-content: space-between; gap: var(--s4); }
  dt { min-inline-size: 0; overflow-wrap: anywhere; }
  dd { margin: 0; white-space: nowrap; font-variant-numeric: tabular-nums; }
  .all { border-block-start: 2px solid var(--ink); padding-block-start: var(--s1); font-weight: 650; }
</style>
