<!-- One month: its figures in each currency, the checks before closing it, and its download. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given } from '../../api/client';
  import { language } from '../../i18n/words.svelte';
  import { save } from '../../parts/download';
  import { Work } from '../../parts/work.svelte';
  import ArchiveGap from '../archive/ArchiveGap.svelte';
  import { dateTime } from '../days';
  import Head from '../frame/Head.svelte';
  import Waiting from '../frame/Waiting.svelte';
  import { tell } from 'texts:admin';
  import Refusal from '../Refusal.svelte';
  import { credentials } from '../session.svelte';
  import Balances from './Balances.svelte';
  import Checks from './Checks.svelte';
  import Close from './Close.svelte';
  import Headline from './Headline.svelte';
  import { addMonths, type Month } from './months';
  import { monthName } from './names';
  import Provider from './Provider.svelte';
  import Sales from './Sales.svelte';
  import Takings from './Takings.svelte';
  import { word } from 'texts:admin-month';

  let { name, onempty }: { name: string; onempty: () => void } = $props();
  const work = new Work();
  let month: Month | undefined = $state.raw();
  let isClosing = $state(false);
  let hasDatevNumbers = $state(true);
  const isReady = $derived(month?.checks.every((check) => check.status !== 'failed'));

  const load = () =>
    work.do(async () => {
      const [found, { datev }] = await Promise.all([
        given(client.GET('/api/v1/months/{month}', { params: { path: { month: name } } })),
        given(client.GET('/api/v1/accounting-settings')),
      ]);
      [month, hasDatevNumbers] = [found, !!datev.adviser && !!datev.client];
      if (!found.sections.length) onempty();
    });
  onMount(load);

  const download = () =>
    work.do(() => {
      const file = `month-end-${name}${month?.closed_at ? '' : '-draft'}.zip`;
      return save(`/api/v1/months/${name}/download?language=${language()}`, credentials(), file);
    });

  function finishClosing(): void {
    if (!isClosing) return;
    isClosing = false;
    void load();
  }
</script>

{#snippet status()}
  {#if month}<span class="tag" class:ok={month.closed_at}>
      {word(month.closed_at ? 'month.closed' : 'month.open')}
    </span>{/if}
{/snippet}

<Head title={monthName(name)} window="{word('month')}: {monthName(name)}" sub={status}>
  <a class="button quiet" href="/admin/month/{addMonths(name, -1)}" aria-label={word('month.previous')}>‹</a>
  <a class="button quiet" href="/admin/month/{addMonths(name, 1)}" aria-label={word('month.next')}>›</a>
  <a class="button quiet" href="/admin/month/settings">{word('month.settings')}</a>
  {#if month}
    <button
      class="button"
      class:main={month.closed_at}
      type="button"
      disabled={work.busy}
      aria-describedby={hasDatevNumbers ? undefined : 'month-no-datev'}
      onclick={download}
    >
      {word(month.closed_at ? 'month.download' : 'month.download.draft')}
    </button>
    {#if !month.closed_at}
      <button class="button main" type="button" disabled={work.busy || !isReady} onclick={() => (isClosing = true)}>
        {word('month.close')}
      </button>
    {/if}
  {/if}
</Head>
<ArchiveGap />
{#if work.problem}<Refusal problem={work.problem} retry={month ? undefined : load} />{/if}
{#if month}
  <div class="stack">
    {#if !hasDatevNumbers}
      <p id="month-no-datev" class="small">
        {word('month.datev.missing')} <a href="/admin/month/settings">{word('month.datev.enter')}</a>
      </p>
    {/if}
    {#if month.closed_at}
      <p class="note" role="status">
        {word('month.closed.note', { when: dateTime(month.closed_at, month.time_zone), who: month.closed_by || '–' })}
      </p>
    {/if}
    {#each month.sections as section (section.currency)}<Headline {section} />{/each}
    <div class="columns">
      <div class="stack figures-column">
        {#each month.sections as section (section.currency)}
          {@const suffix = month.sections.length > 1 ? ` (${section.currency})` : ''}
          <Takings {month} {section} {suffix} />
          <Balances {month} {section} {suffix} />
          <Sales {month} {section} {suffix} />
        {:else}
          <div class="card empty"><h2>{word('month.empty')}</h2></div>
        {/each}
      </div>
      <div class="stack checks-column">
        <Checks {month} />
        {#each month.sections as section (section.currency)}
          <Provider {month} {section} suffix={month.sections.length > 1 ? ` (${section.currency})` : ''} />
        {/each}
      </div>
    </div>
    <p class="small dim">
      {word('month.contents', { zone: month.time_zone })}
    </p>
  </div>
  {#if isClosing}<Close {month} ondone={finishClosing} />{/if}
{:else if !work.problem}
  <Waiting text={tell('figures.waiting')} />
  <div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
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
