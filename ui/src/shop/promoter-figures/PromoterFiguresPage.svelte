<!-- An event's sales, for whoever has the promoter's link. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { date, localZone as ownZone, money, sum } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import PromoterStatementTable from './PromoterStatementTable.svelte';
  import { t } from 'texts:figures';

  type Row = Schemas['ShowtimeFigures'];
  let { id: _ }: { id: string } = $props();
  const work = new Work();
  let figures: Schemas['EventFigures'] | undefined = $state.raw();
  const token = $derived(here.hash.slice(1));
  const counted = $derived(figures?.showtimes.filter(({ cancelled }) => !cancelled) ?? []);

  const when = (at: string, zone: string) => date(at, zone, { dateStyle: 'medium', timeStyle: 'short' });
  const occupancy = (rows: Row[]) => ({
    sold: rows.reduce((total, { places }) => total + places.sold, 0),
    n: rows.reduce((total, { places }) => total + places.sold + places.held + places.free, 0),
  });
  function takings(rows: Row[]): string {
    const amounts = rows.flatMap((row) => row.takings ?? []);
    const currencies = [...new Set(amounts.map(({ currency }) => currency))];
    const totalIn = (code: string) =>
      sum(
        amounts.filter(({ currency }) => currency === code),
        code,
      );
    return currencies.map((code) => money(totalIn(code))).join(' + ') || '–';
  }

  const load = () =>
    work.do(async () => {
      figures = await given(client.GET('/api/v1/event-figures', { params: { query: { token } } }));
    });
  $effect(() => {
    if (token) void untrack(load);
  });
</script>

<Title text={t('figures')} />
<div class="report">
  {#if !token || work.problem?.status === 404}
    <h1>{t('figures.gone')}</h1>
    <p>{t('figures.gone.more')}</p>
  {:else if work.problem}
    <h1>{t('figures')}</h1>
    <ProblemBox problem={work.problem} retry={load} />
  {:else if figures}
    <h1>{figures.title}</h1>
    <p class="dim" role="status">
      {t('figures.at', { name: figures.organization_name, when: when(figures.at, ownZone) })}
    </p>
    <dl>
      <div>
        <dt>{t('figures.sold')}</dt>
        <dd>{t('figures.of', occupancy(counted))}</dd>
      </div>
      <div>
        <dt>{t('figures.takings')}</dt>
        <dd><Exact text={takings(figures.showtimes)} /></dd>
      </div>
    </dl>
    {#each figures.statements as statement (statement.net.currency)}<PromoterStatementTable
        {statement}
        namesCurrency={figures.statements.length > 1}
      />{/each}
    <h2>{t('showtimes')}</h2>
    <ul class="plain">
      {#each figures.showtimes as row, i (i)}
        {const { sold, n } = $derived(occupancy([row]))}
        <li>
          <div class="line">
            <strong><Exact text={when(row.starts_at, row.zone ?? 'UTC')} /></strong>
            {#if row.cancelled || row.postponed}<span class="tag warn">
                {t(row.cancelled ? 'state.cancelled' : 'state.postponed')}
              </span>{/if}
            <span class="dim">{row.venue_name}</span>
          </div>
          <div class="occupancy" style:--part="{(100 * sold) / Math.max(1, n)}%" aria-hidden="true"></div>
          <div class="line"><span>{t('figures.row', { sold, n })}</span><Exact text={takings([row])} /></div>
        </li>
      {:else}<li>{t('figures.none')}</li>{/each}
    </ul>
    <p class="small dim">{t('figures.note')}</p>
    <p class="row no-print">
      <button class="button" type="button" onclick={load}>{t('figures.refresh')}</button><button
        class="button"
        type="button"
        onclick={() => print()}
      >
        {t('figures.print')}
      </button>
    </p>
  {:else}<div class="skeleton" aria-hidden="true"><div></div></div>{/if}
</div>

<style>
  .report {
    max-inline-size: 40rem;
    overflow-wrap: anywhere;
  }
  h1 {
    margin-block-end: var(--s3);
  }
  dl,
  .line {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--s4);
  }
  dl {
    margin-block: var(--s5);
  }
  dd {
    margin: 0;
    font-size: 1.5rem;
    font-weight: 650;
  }
  li {
    break-inside: avoid;
    padding-block: var(--s4);
    border-block-start: 1px solid var(--hair);
  }
  @media print {
    /* Paper is white in the dark theme too. */
    .report {
      --ink: #000;
      --ink-2: #444;
      --line: #888;
      --hair: #ccc;
    }
    .occupancy {
      display: none;
    }
    li {
      padding-block: var(--s2);
    }
  }
  .occupancy {
    block-size: 0.5rem;
    margin-block: var(--s2);
    border-radius: 0.25rem;
    background: linear-gradient(to right, var(--ink) var(--part), var(--hair) var(--part));
  }
</style>
