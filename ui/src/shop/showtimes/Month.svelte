<!-- Showtimes as a month: each day with its times and lowest prices. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { date, dayKey, lastDay, money, time } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import { lowest } from '$domain/showtimes/sale';
  import { wayTo } from '$domain/showtimes/sale-status';
  import Exact from '$lib/components/Exact.svelte';
  import { weeksBegin, weeksOf } from '$lib/components/weeks';

  type Showtime = Schemas['Showtime'];
  let { showtimes, wanted = '', onmonth }: { wanted?: string; onmonth: (month: string) => void; showtimes: Showtime[] } = $props();

  const months = $derived([...new Set(showtimes.map((s) => dayKey(s.starts_at, s.zone ?? 'UTC').slice(0, 7)))].sort());
  const chosen = $derived(Math.max(0, months.indexOf(wanted)));
  const month = $derived(months[chosen] ?? '2000-01');
  const begins = $derived(weeksBegin());
  const weeks = $derived(weeksOf(month, begins));
  const names = $derived(Array.from({ length: 7 }, (_, i) => date(`2026-11-${String(1 + ((i + begins) % 7)).padStart(2, '0')}T12:00:00Z`, 'UTC', { weekday: 'short' })));
  const on = (of: number) => showtimes.filter((s) => dayKey(s.starts_at, s.zone ?? 'UTC') === `${month}-${String(of).padStart(2, '0')}`);
</script>

<div class="row">
  <button class="button small" type="button" disabled={chosen === 0} onclick={() => onmonth(months[chosen - 1] ?? '')} aria-label={say('month.before')}>←</button>
  <h2 aria-live="polite">{date(`${month}-15T12:00:00Z`, 'UTC', { month: 'long', year: 'numeric' })}</h2>
  <button class="button small" type="button" disabled={chosen >= months.length - 1} onclick={() => onmonth(months[chosen + 1] ?? '')} aria-label={say('month.after')}>→</button>
</div>
<table class="calendar">
  <thead><tr>{#each names as name (name)}<th scope="col">{name}</th>{/each}</tr></thead>
  <tbody>
    {#each weeks as week, w (w)}
      <tr>
        {#each week as of, d (d)}
          <td>{#if of}<span class="weekday">{names[d]}</span> {of}{#each on(of) as s (s.id)}
            {@const price = lowest(s)}
            {#if wayTo(s, now()) === 'seats'}<a href="/s/{s.id}"><Exact text={time(s.starts_at, s.zone ?? 'UTC')} />{lastDay(s)}{#if price}<span class="price"><Exact text={money(price, true)} /></span>{/if}</a>
            {:else if s.presales?.length && wayTo(s, now()) === 'later'}<a class="presale" href="/s/{s.id}"><Exact text={time(s.starts_at, s.zone ?? 'UTC')} /><span>{say('presale')}</span></a>
            {:else}<span class="no"><s><Exact text={time(s.starts_at, s.zone ?? 'UTC')} /></s></span>{/if}
          {/each}{/if}</td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  .calendar td > .presale { background: none; color: inherit; box-shadow: inset 0 0 0 1px; }
  @media (max-width: 640px) { .presale > span:last-child { margin-inline: -2px; font-size: 0.85em; font-weight: 400; white-space: nowrap; } }
  h2 { font-size: var(--t-l); }
</style>
