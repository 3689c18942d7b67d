<!-- A settlement report: takings by the chosen grouping, with a section for each currency. All filters are in the URL. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { here } from '$lib/navigation/router.svelte';
  import ArchiveGap from '$admin/shared/archive/ArchiveGapNotice.svelte';
  import { organizationName } from '$admin/shared/books/organization';
  import { houseZone, today } from '$admin/kit/time/days';
  import '$admin/finance/books/print.css';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Waiting from '$admin/kit/WaitingNotice.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import UnusualRefunds from '$admin/selling/unusual-refunds/UnusualRefundTable.svelte';
  import Attendance from './Attendance.svelte';
  import Export from './Export.svelte';
  import { EVERYTHING, openedAt, paramsOf, pinned, urlOf } from '$admin/shared/reports/filter';
  import Filters from './Filters.svelte';
  import Money from './Money.svelte';
  import { periodName } from './names';
  import { readReport } from './reading';
  import Source from './Source.svelte';
  import Takings from './Takings.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { tell } from 'texts:admin';
  import { word } from 'texts:admin-reports';

  let exporting = $state(false);

  const filter = $derived(openedAt(here.query, untrack(today)));
  // By the signal, the node stops adding up a report that is no longer wanted.
  const reading = new Query(() => filter, async (asked, signal) => ({ filter: asked, report: await readReport(paramsOf({ ...asked, time_zone: asked.time_zone || houseZone }), signal) }));
  const { problem, reload: load } = $derived(reading);
  /** It stays on the page, with the filter it was made for, until the next one has arrived. */
  const shown = $derived(problem ? undefined : reading.value);
  const loading = $derived(!reading.isCurrent && !problem);
</script>

<Head title={tell('nav.takings')} sub="{organizationName()} · {periodName(filter)}">
  {#if may('manage')}<a class="button quiet" href="/admin/reports/schedule">{word('reports.schedule')}</a>{/if}
  <button class="button" type="button" disabled={!shown || loading} onclick={() => print()}>{word('reports.print')}</button>
  <button class="button main" type="button" disabled={!shown || loading} onclick={() => (exporting = true)}>{word('reports.export')}</button>
</Head>
<Filters {filter} />
{#if filter.index}
  <div class="note warn row no-print">
    {word('reports.pinned', { index: filter.index })}
    <a href={urlOf({ ...filter, index: '' })}>{word('reports.latest')}</a>
  </div>
{/if}
{#if problem}<Refusal {problem} retry={load} />{/if}
{#if loading}<Waiting text={word('reports.waiting')} />{/if}
{#if shown}
  {@const { report, filter: made } = shown}
  <div class="stack for-paper" aria-busy={loading}>
    <Source filter={pinned(made, report)} refresh={made.index ? undefined : load} />
    <ArchiveGap />
    {#each report.sections as section (section.currency)}
      {@const suffix = report.sections.length > 1 ? ` (${section.currency})` : ''}
      {#if section.rows.length}<Takings {section} filter={made} {suffix} />{/if}
      {#if section.rows.some((row) => row.house)}<Attendance rows={section.rows} {suffix} />{/if}
      {#if section.money}<Money money={section.money} figures={section.total} currency={section.currency} {suffix} />{/if}
    {:else}
      <div class="card empty">
        <h2>{word('reports.empty')}</h2>
        <p>{word('reports.empty.more')}</p>
        {#if made.from || made.until || made.event || made.showtime}<a class="button" href={urlOf({ ...EVERYTHING, by: made.by })}>{word('reports.clear')}</a>{/if}
      </div>
    {/each}
    {#if report.sections.length && !report.sections.some((section) => section.money)}<p class="small dim no-print">{word('reports.money.hidden')}</p>{/if}
    {#key report}<UnusualRefunds period={made} zone={report.time_zone} />{/key}
  </div>
  {#if exporting}<Export filter={pinned(made, report)} onclose={() => (exporting = false)} />{/if}
{:else if !problem}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  [aria-busy='true'] { cursor: progress; }
  p { max-inline-size: none; }
  @page report { size: landscape; margin: 12mm; }
  @media print {
    :global(:root:has([data-report-index])) { page: report; }
    .for-paper { font-size: 9pt; --line-height: 1.5rem; print-color-adjust: exact; }
  }
</style>
