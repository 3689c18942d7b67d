<!-- How sales are going: today and this week, key figures against the previous period, tickets and takings per day, how a date
     compares with the others, and how full the next dates are. The period and the filters are in the URL. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { date, money, percent } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import { events as readEvents } from '$admin/catalogue/showtimes/reading';
  import ArchiveGap from '$admin/shared/archive/ArchiveGapNotice.svelte';
  import { dateTime, houseZone, today } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Waiting from '$admin/kit/WaitingNotice.svelte';
  import { tell } from 'texts:admin';
  import { Query } from '$admin/kit/query.svelte';
  import { every, type Listed } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import Chart from './Chart.svelte';
  import Glance from './Glance.svelte';
  import Occupancy from './Occupancy.svelte';
  import Pace from './Pace.svelte';
  import { currenciesOf, type Day, type Filter, filterOf, growth, PERIODS, rangeOf, takingsIn, total, urlOf } from './report';
  import { emptiestFirst, readComingWeeks } from './slow-showtimes';
  import { word } from 'texts:admin-sales';

  let { id: _ }: { id: string } = $props();
  const REFRESH_MS = 60_000;
  const PLAYING = ['on_sale', 'closed'];

  let events: Schemas['Event'][] | undefined = $state.raw();

  const filter = $derived(filterOf(here.query));
  const figures = new Query(() => filter, read, { everyMs: REFRESH_MS });
  const { problem } = $derived(figures);
  /** It stays on the page, with the filter it was made for, until the next one has arrived. */
  const report = $derived(problem ? figures.current : figures.value);
  const postponed = $derived(report?.dates.filter(({ state }) => state === 'postponed').map(({ id }) => id) ?? []);
  const loading = $derived(!figures.isCurrent && !problem);
  const to = (change: Partial<Filter>) => urlOf({ ...filter, ...change });
  const number = (value: number) => new Intl.NumberFormat(language()).format(value);
  const signed = (share: number) => (share >= 0.005 ? '+' : '') + percent(Math.abs(share) < 0.005 ? 0 : share);
  const amountIn = (currency: string) => (amount: number, short = false) => money({ amount, currency }, short);
  const tickets = (day: Day) => day.tickets;
  const named = (day: Day | undefined) => date(day?.day ?? '', 'UTC', { day: 'numeric', month: 'long', year: 'numeric' });
  const toDate = (one: Listed) => to({ event: one.event, showtime: one.id });
  const isUpcoming = (one: Listed) => PLAYING.includes(one.state ?? '') && Date.parse(one.starts_at) > untrack(now);

  async function read(asked: Filter): Promise<{ filter: Filter; current: Day[]; previous: Day[]; dates: Listed[] }> {
    const { days, event, showtime } = asked;
    const query = { ...rangeOf(today(), days), time_zone: houseZone, ...(showtime ? { showtime } : event ? { event } : {}) };
    const [sales, dates, all] = await Promise.all([given(client.GET('/api/v1/sales', { params: { query } })), event ? every({ event }) : readComingWeeks(now()), events ?? readEvents()]);
    events = all.toSorted((a, b) => a.title.localeCompare(b.title));
    return { filter: asked, current: sales.days.slice(-days), previous: sales.days.slice(0, -days), dates };
  }
</script>

<Head title={word('sales')} sub={report && `${named(report.current[0])} – ${named(report.current.at(-1))}`}>
  <span class="either" role="group" aria-label={word('sales.period')}>{#each PERIODS as days (days)}<a href={to({ days })} aria-current={days === filter.days ? 'true' : undefined}>{word('sales.days', { n: days })}</a>{/each}</span>
</Head>
<ArchiveGap />
{#if events?.length}
  <div class="above">
    <select class="input" aria-label={word('sales.event')} value={filter.event} onchange={(e) => go(to({ event: e.currentTarget.value, showtime: '', compare: '' }), true)}>
      <option value="">{word('sales.events.all')}</option>
      {#each events as event (event.id)}<option value={event.id}>{event.title}</option>{/each}
    </select>
    {#if filter.event}
      <select class="input" aria-label={word('sales.date')} value={filter.showtime} onchange={(e) => go(to({ showtime: e.currentTarget.value }), true)}>
        <option value="">{word('sales.dates.all')}</option>
        {#each report?.dates.filter((one) => one.event === filter.event) ?? [] as one (one.id)}<option value={one.id}>{dateTime(one.starts_at, one.zone ?? 'UTC')}</option>{/each}
      </select>
    {/if}
    {#if filter.showtime}<a class="button quiet" href="/admin/orders?showtime={filter.showtime}">{word('sales.orders.see')}</a>{/if}
    {#if !filter.event}<p class="dim pointer">{word('sales.questions')}</p>{/if}
  </div>
  {#if filter.event && !filter.showtime}
    {#await import('$admin/reports/event-figures/EventFiguresPanel.svelte') then { default: EventFigures }}{#key filter.event}<EventFigures {filter} {events} {postponed} />{/key}{/await}
  {/if}
{/if}
{#if problem}<Refusal {problem} retry={figures.reload} />{:else if loading}<Waiting text={tell('figures.waiting')} />{/if}
<p class="vh" role="status">{report ? word('sales.status', { n: total(report.current, tickets), days: report.filter.days }) : ''}</p>
{#if report}
  {@const { current, previous, dates, filter: { days, showtime } } = report}
  {@const chosen = dates.find((one) => one.id === showtime)}
  {@const currencies = currenciesOf([...previous, ...current])}
  {@const suffix = (currency: string) => (currencies.length > 1 ? ` (${currency})` : '')}
  {#snippet figure(name: string, value: (day: Day) => number, format: (value: number) => string)}
    {@const [sum, before] = [total(current, value), total(previous, value)]}
    {@const change = growth(sum, before)}
    <div>
      <dt>{name}</dt>
      <dd data-figure><Exact text={format(sum)} /></dd>
      <dd>{#if change === undefined}{word('sales.before.none', { n: days })}{:else}<Filled text={word('sales.before', { n: days })} change={signed(change)} before={format(before)} />{/if}</dd>
    </div>
  {/snippet}
  <div class="stack" aria-busy={loading}>
    {#key `${report.filter.event} ${showtime}`}<Glance event={report.filter.event} {showtime} />{/key}
    {#if !report.filter.event && !showtime}
      <Occupancy title={word('sales.weak')} dates={emptiestFirst(dates, untrack(now))} link={toDate} />
    {/if}
    <h2>{word('sales.last', { n: days })}</h2>
    <dl class="figures">
      {@render figure(word('sales.tickets'), tickets, number)}
      {#each currencies as currency (currency)}{@render figure(word('sales.takings') + suffix(currency), takingsIn(currency), amountIn(currency))}{/each}
      {@render figure(word('sales.orders'), (day) => day.orders, number)}
    </dl>
    {#if total(current, tickets)}
      <div class="charts">
        <Chart title={word('sales.tickets.daily')} column={word('sales.tickets')} days={current} value={tickets} format={number} />
        {#each currenciesOf(current) as currency (currency)}
          <Chart title={word('sales.takings.daily') + suffix(currency)} column={word('sales.takings')} days={current} value={takingsIn(currency)} format={amountIn(currency)} />
        {/each}
      </div>
      <p class="small dim">{word('sales.counted', { zone: houseZone })}</p>
    {:else}
      {@const longest = Math.max(...PERIODS)}
      <div class="card empty">
        <h2>{word('sales.none', { n: days })}</h2>
        <p>{word('sales.none.more')}</p>
        {#if days < longest}<a class="button" href={to({ days: longest })}>{word('sales.none.longer')}</a>{/if}
      </div>
    {/if}
    {#if chosen}{#key chosen.id}<Pace date={chosen} {dates} />{/key}{/if}
    {#if report.filter.event || showtime}
      <Occupancy title={word(showtime ? 'sales.occupancy' : 'sales.upcoming')} dates={dates.filter((one) => (showtime ? one.id === showtime : isUpcoming(one)))} link={(one) => (showtime ? `/admin/house/${one.id}` : toDate(one))} />
    {/if}
  </div>
{:else if !problem}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  select { max-inline-size: min(100%, 22rem); }
  p { max-inline-size: none; }
  .pointer { flex: 1 1 18rem; align-self: center; margin: 0; }
  .figures { margin: 0; display: flex; flex-wrap: wrap; }
  .figures > div { flex: 1 1 10rem; }
  .stack > h2 { margin-block-end: calc(var(--s2) - var(--gap)); }
  [data-figure] { white-space: nowrap; }
  .charts { display: grid; gap: var(--gap); grid-template-columns: repeat(auto-fit, minmax(min(100%, 32rem), 1fr)); align-items: start; }
  [aria-busy='true'] { cursor: progress; }
</style>
