<!-- The dates as a calendar; on a phone only the days that have any. -->
<script lang="ts">
  import { date as shown, percent } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { weeksBegin, weeksOf } from '$lib/components/weeks';
  import { type Entry, timesOf } from '$admin/catalogue/showtimes/slot-days';
  import type { Listed } from '$admin/shared/showtimes/programme';
  import { dayOf } from './months';
  import { filled, seatsOf, standing } from './ways';
  import { word } from 'texts:admin-programme';

  let { dates, month, today, at, onmore }: { dates: Entry[]; month: string; today: string; at: number; onmore: (date: Listed, event: MouseEvent) => void } = $props();
  const begins = $derived(weeksBegin());
  const days = $derived(weeksOf(month, begins).flat().map((n) => (n ? `${month}-${String(n).padStart(2, '0')}` : '')));
  const names = $derived(Array.from({ length: 7 }, (_, i) => shown(`2026-11-${String(1 + ((i + begins) % 7)).padStart(2, '0')}T12:00:00Z`, 'UTC', { weekday: 'short' })));
  const on = (day: string) => dates.filter((date) => dayOf(date) === day);
</script>

<div class="month">
  {#each names as name (name)}<div class="name" aria-hidden="true">{name}</div>{/each}
  {#each days as day, i (i)}
    {#if day}
      {@const here = on(day)}
      <section class="day" class:none={!here.length} class:today={day === today} data-day={day}>
        <h3><span class="vh full">{shown(`${day}T12:00:00Z`, 'UTC', { weekday: 'long', day: 'numeric', month: 'long' })}</span><span class="number" aria-hidden="true">{Number(day.slice(8))}</span></h3>
        {#each here as date (date.id)}
          {@const is = standing(date, at)}
          {@const part = filled(date)}
          {@const says = is === 'on_sale' || is === 'over' ? percent(part / 100) : is === 'later' ? '' : word(`programme.is.${is}`)}
          <button type="button" class={is} popovertarget="ways" onclick={(e) => onmore(date, e)} data-date={date.id} title="{date.title}, {date.venue_name}: {date.places.sold} {word('programme.of', { n: seatsOf(date.places) })}{date.reserved ? `, ${word('programme.today.reserved', { n: date.reserved })}` : ''}">
            <span class="when"><Exact text={timesOf(date.slots ?? [date])} /><span>{says}</span></span>
            <b>{date.title}</b>
            {#if is !== 'over'}<i aria-hidden="true" style:--part="{part}%"></i>{/if}
          </button>
        {/each}
      </section>
    {:else}<div class="out"></div>{/if}
  {/each}
</div>

<style>
  .month { display: grid; grid-template-columns: repeat(7, minmax(0, 1fr)); }
  .name { padding: 6px 10px; font-size: var(--t-xs); font-weight: 550; color: var(--ink-2); }
  .day, .out { min-block-size: 8.25rem; padding: 6px; border-block-start: 1px solid var(--hair); min-inline-size: 0; }
  .month > :is(.day, .out):not(:nth-child(7n + 1)) { border-inline-start: 1px solid var(--hair); }
  .out { background: var(--ground); }
  h3 { margin: 0; padding: 0 4px 4px; font-weight: 550; }
  .today { box-shadow: inset 0 3px var(--accent); }
  .today h3 { color: var(--accent-ink); font-weight: 700; }
  button { display: block; inline-size: 100%; border: 0; background: none; font: inherit; text-align: start; cursor: pointer; padding: 3px 4px; border-radius: 3px; font-size: var(--t-xs); text-decoration: none; color: inherit; }
  button:hover { background: var(--soft); }
  button > b { display: block; font-weight: 600; hyphens: auto; }
  .when { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 var(--s1); color: var(--ink-2); }
  i { display: block; block-size: 3px; margin-block-start: 2px; background: linear-gradient(to right, var(--accent) var(--part), var(--hair) var(--part)); }
  .cancelled > b { text-decoration: line-through; font-weight: 400; }
  .cancelled > i { background: var(--bad); }
  :is(.draft, .hidden) > b { color: var(--ink-2); font-style: italic; font-weight: 400; }
  .over > b { color: var(--ink-2); font-weight: 400; }
  @media (max-width: 40em) {
    .month { display: block; }
    .name, .out, .none, .number { display: none; }
    .day { min-block-size: 0; padding: var(--s2) var(--s3); border-inline-start: 0 !important; }
    .full { position: static; clip-path: none; inline-size: auto; block-size: auto; }
    button { padding-block: var(--s2); font-size: inherit; }
  }
</style>
