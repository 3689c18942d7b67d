<!-- The date being sold and the next ones, in the head of the desk. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { dayShort, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import type { Listed, Shown } from '$admin/shared/showtimes/programme';
  import { nextDates } from './dates';
  import { word } from 'texts:admin-desk';

  /** `free` is live, and unknown at first. */
  let { shown, free }: { shown: Shown; free: number | undefined } = $props();
  const SHOWN = 3;
  let next: Listed[] = $state.raw([]);
  // They are only shortcuts: "Other date" reports a failure.
  onMount(async () => void (next = (await nextDates(SHOWN).catch(() => undefined))?.dates ?? []));

  const dates = $derived([
    { id: shown.showtime.id, at: shown.showtime.starts_at, zone: shown.zone, title: shown.event.title, free },
    ...next.filter(({ id }) => id !== shown.showtime.id).slice(0, SHOWN - 1).map((date) => ({ id: date.id, at: date.starts_at, zone: date.zone ?? 'UTC', title: date.title, free: date.places.free })),
  ].sort((a, b) => Date.parse(a.at) - Date.parse(b.at)));
</script>

<span class="dates" role="group" aria-label={word('desk.which')}>
  {#each dates as date (date.id)}
    <a href="/admin/desk/{date.id}" aria-current={date.id === shown.showtime.id ? 'true' : undefined}>
      <b><Exact text={time(date.at, date.zone)} /></b><span class="title">{date.title}</span>
      <span class="dim small"><Exact text={dayShort(date.at, date.zone)} />{date.free === undefined ? '' : `, ${word('desk.left', { n: date.free })}`}</span>
    </a>
  {/each}
</span>

<style>
  :global(.sub):has(> .dates) { flex: 1 1 auto; max-inline-size: none; }
  @media (min-width: 40.01em) { :global(.sub):has(> .dates) { max-inline-size: calc(100% - 8rem); } }
  .dates { display: flex; gap: var(--s2); }
  a { display: grid; grid-template-columns: auto minmax(0, 1fr); column-gap: 0.625rem; align-items: center; min-inline-size: 0; max-inline-size: min(100%, 21rem); padding: 3px var(--s3); border: 1px solid var(--hair); border-radius: var(--r-control); color: var(--ink); line-height: 1.25; text-decoration: none; white-space: nowrap; }
  a:hover { border-color: var(--line); }
  a[aria-current] { border-color: var(--accent); background: var(--accent-soft); }
  a > span { white-space: normal; overflow-wrap: anywhere; }
  b { grid-row: span 2; font-size: var(--t-l); }
  @media (max-width: 87em) { a:nth-child(2 of :not([aria-current])) { display: none; } }
  @media (max-width: 73.75em) { a:not([aria-current]) { display: none; } }
</style>
