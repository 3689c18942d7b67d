<!-- One month: its figures in each currency, the checks before closing it, and its download. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { language } from '$lib/i18n/words.svelte';
  import { save } from '$lib/components/download';
  import { Work } from '$lib/components/work.svelte';
  import ArchiveGapNotice from '$admin/shared/archive/ArchiveGapNotice.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import WaitingNotice from '$admin/kit/WaitingNotice.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { credentials } from '$admin/shared/session/session.svelte';
  import MonthBalanceTable from './MonthBalanceTable.svelte';
  import MonthCheckList from './MonthCheckList.svelte';
  import MonthCloseDialog from './MonthCloseDialog.svelte';
  import MonthKeyFigures from './MonthKeyFigures.svelte';
  import { addMonths } from './months';
  import { monthName } from './month-names';
  import ProviderBalanceCard from './ProviderBalanceCard.svelte';
  import MonthSalesTables from './MonthSalesTables.svelte';
  import MonthTakingsTable from './MonthTakingsTable.svelte';
  import { t } from 'texts:admin+admin-month';

  let { name, onempty }: { name: string; onempty: () => void } = $props();
  const work = new Work();
  let isClosing = $state(false);
  const figures = Query.of(async () => {
    const [month, { datev }] = await Promise.all([
      given(client.GET('/api/v1/months/{month}', { params: { path: { month: name } } })),
      given(client.GET('/api/v1/accounting-settings')),
    ]);
    if (!month.sections.length) onempty();
    return { month, hasDatevNumbers: !!datev.adviser && !!datev.client };
  });
  const month = $derived(figures.value?.month);
  const hasDatevNumbers = $derived(figures.value?.hasDatevNumbers);
  const isBusy = $derived(work.busy || figures.isLoading);
  const isReady = $derived(month?.checks.every((check) => check.status !== 'failed'));

  const download = () =>
    work.do(() => {
      const file = `month-end-${name}${month?.closed_at ? '' : '-draft'}.zip`;
      return save(`/api/v1/months/${name}/download?language=${language()}`, credentials(), file);
    });

  function finishClosing(): void {
    if (!isClosing) return;
    isClosing = false;
    void figures.reload();
  }
</script>

{#snippet status()}
  {#if month}<span class={['tag', { ok: month.closed_at }]}>
      {t(month.closed_at ? 'month.closed' : 'month.open')}
    </span>{/if}
{/snippet}

<Head title={monthName(name)} window="{t('month')}: {monthName(name)}" sub={status}>
  <a class="button quiet" href="/admin/month/{addMonths(name, -1)}" aria-label={t('month.previous')}>‹</a>
  <a class="button quiet" href="/admin/month/{addMonths(name, 1)}" aria-label={t('month.next')}>›</a>
  <a class="button quiet" href="/admin/month/settings">{t('month.settings')}</a>
  {#if month}
    <button
      class={['button', { main: month.closed_at }]}
      type="button"
      disabled={isBusy}
      aria-describedby={hasDatevNumbers ? undefined : 'month-no-datev'}
      onclick={download}
    >
      {t(month.closed_at ? 'month.download' : 'month.download.draft')}
    </button>
    {#if !month.closed_at}
      <button class="button main" type="button" disabled={isBusy || !isReady} onclick={() => (isClosing = true)}>
        {t('month.close')}
      </button>
    {/if}
  {/if}
</Head>
<ArchiveGapNotice />
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if !month && !figures.problem}<WaitingNotice text={t('figures.waiting')} />{/if}
<Loaded of={figures} />
{#if month}
  <div class="stack">
    {#if !hasDatevNumbers}
      <p id="month-no-datev" class="small">
        {t('month.datev.missing')} <a href="/admin/month/settings">{t('month.datev.enter')}</a>
      </p>
    {/if}
    {#if month.closed_at}
      <p class="note" role="status">
        {t('month.closed.note', { when: dateTime(month.closed_at, month.time_zone), who: month.closed_by || '–' })}
      </p>
    {/if}
    {#each month.sections as section (section.currency)}<MonthKeyFigures {section} />{/each}
    <div class="columns">
      <div class="stack figures-column">
        {#each month.sections as section (section.currency)}
          {const suffix = $derived(month.sections.length > 1 ? ` (${section.currency})` : '')}
          <MonthTakingsTable {month} {section} {suffix} />
          <MonthBalanceTable {month} {section} {suffix} />
          <MonthSalesTables {month} {section} {suffix} />
        {:else}
          <div class="card empty"><h2>{t('month.empty')}</h2></div>
        {/each}
      </div>
      <div class="stack checks-column">
        <MonthCheckList {month} />
        {#each month.sections as section (section.currency)}
          <ProviderBalanceCard {month} {section} suffix={month.sections.length > 1 ? ` (${section.currency})` : ''} />
        {/each}
      </div>
    </div>
    <p class="small dim">
      {t('month.contents', { zone: month.time_zone })}
    </p>
  </div>
  {#if isClosing}<MonthCloseDialog {month} ondone={finishClosing} />{/if}
{/if}

<style>
  .columns {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: var(--gap);
  }
  .figures-column {
    flex: 2 1 42rem;
    min-inline-size: 0;
  }
  .checks-column {
    flex: 1 1 21rem;
    min-inline-size: 0;
  }
  #month-no-datev {
    text-align: end;
  }
  p {
    max-inline-size: none;
    margin: 0;
  }
</style>
