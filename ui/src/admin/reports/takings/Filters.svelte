<!-- Chooses the report. Every change goes into the URL. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import { datesOf, events as readEvents } from '$admin/catalogue/showtimes/reading';
  import { dateTime, dayAt, houseZone } from '$admin/kit/time/days';
  import { Query } from '$admin/kit/query.svelte';
  import { shown } from '$admin/shared/showtimes/programme';
  import { type Filter, type Grouping, GROUPINGS, urlOf } from '$admin/shared/reports/filter';
  import { periods } from '$admin/shared/reports/periods';
  import { word } from 'texts:admin-reports';
  import Zones from './Zones.svelte';

  let { filter }: { filter: Filter } = $props();
  let events: Schemas['Event'][] = $state.raw([]);

  const zone = $derived(filter.time_zone || houseZone);
  const today = $derived(dayAt(now(), zone));
  const usual = $derived(periods(today));
  const period = $derived(usual.find(({ from, until }) => from === filter.from && until === filter.until)?.name ?? '');
  const event = $derived(filter.event);
  /** A date that was reached from a row, without choosing its event first. */
  const lone = $derived(filter.event ? '' : filter.showtime);
  const offered = new Query(() => event || lone || undefined, async () => (event ? datesOf(event) : [(await shown(lone)).showtime]));
  const dates = $derived((!offered.problem && offered.value) || []);
  const chosen = $derived(dates.find(({ id }) => id === filter.showtime));
  const title = $derived(events.find(({ id }) => id === (event || chosen?.event))?.title);

  const change = (to: Partial<Filter>) => go(urlOf({ ...filter, ...to }), true);
  function choosePeriod(name: string): void {
    const found = usual.find((one) => one.name === name);
    if (found) change({ from: found.from, until: found.until });
  }
  /** A year that is still being typed, such as 0020, is not worth a report. */
  function chooseDay(name: 'from' | 'until', field: HTMLInputElement): void {
    if (field.validity.valid) change({ [name]: field.value });
  }

  // If these lists fail, the report still works and shows any problem of its own.
  onMount(async () => (events = (await readEvents().catch(() => [])).sort((a, b) => a.title.localeCompare(b.title))));
</script>

<div class="choices no-print" role="group" aria-label={word('reports.filters')}>
  <label class="field"><span>{word('reports.by')}</span>
    <select value={filter.by} onchange={(e) => change({ by: e.currentTarget.value as Grouping })}>{#each GROUPINGS as by (by)}<option value={by}>{word(`reports.by.${by}`)}</option>{/each}</select></label>
  <label class="field"><span>{word('reports.period')}</span>
    <select value={period} onchange={(e) => choosePeriod(e.currentTarget.value)}>
      {#each usual as { name } (name)}<option value={name}>{word(`reports.period.${name}`)}</option>{/each}
      <option value="" hidden>{word('reports.period.custom')}</option>
    </select></label>
  <label class="field"><span>{word('reports.from')}</span><input type="date" min="2000-01-01" max="9999-12-31" value={filter.from} onchange={(e) => chooseDay('from', e.currentTarget)} /></label>
  <label class="field"><span>{word('reports.until')}</span><input type="date" min="2000-01-01" max="9999-12-31" value={filter.until} onchange={(e) => chooseDay('until', e.currentTarget)} /></label>
  <label class="field"><span>{word('reports.basis')}</span>
    <select value={filter.basis} onchange={(e) => change({ basis: e.currentTarget.value as Filter['basis'] })}>
      <option value="sold">{word('reports.basis.sold')}</option><option value="played">{word('reports.basis.played')}</option>
    </select></label>
  <Zones value={zone} onchange={(time_zone) => change({ time_zone })} />
  <label class="field"><span>{word('reports.by.event')}</span>
    <select value={event} onchange={(e) => change({ event: e.currentTarget.value, showtime: '' })}>
      <option value="">{word('reports.events.all')}</option>
      {#each events as one (one.id)}<option value={one.id}>{one.title}</option>{/each}
    </select></label>
  {#if event || lone}
    <label class="field"><span>{word('reports.by.showtime')}</span>
      <select value={filter.showtime} onchange={(e) => change({ showtime: e.currentTarget.value })}>
        <option value="">{word('reports.dates.all')}</option>
        {#each dates as one (one.id)}<option value={one.id}>{dateTime(one.starts_at, one.zone ?? 'UTC')}</option>{/each}
      </select></label>
  {/if}
</div>
{#if title}<h2>{title}{chosen ? `, ${dateTime(chosen.starts_at, chosen.zone ?? 'UTC')}` : ''}</h2>{/if}

<style>
  .choices { display: grid; grid-template-columns: repeat(auto-fill, minmax(9.25rem, 1fr)); gap: var(--s2) var(--s3); margin-block-end: var(--gap); align-items: end; }
  @media (min-width: 62em) { .choices { grid-template-columns: repeat(4, minmax(0, 15rem)); } }
  h2 { margin-block-end: var(--s2); }
</style>
