<!-- The day: its showtimes with what is sold and who is in, what was sold today, what is left to do, and what comes next. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { date as shown, percent } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { daysAmong, entriesOf } from '$admin/catalogue/showtimes/slot-days';
  import { houseZone } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { every, isNew, type Listed, toCome } from '$admin/shared/showtimes/programme';
  import Evening from './Evening.svelte';
  import { seats, sold, taken, takings } from '$admin/catalogue/programme/events';
  import { dayOf, playsToday } from '$admin/catalogue/programme/months';
  import Needs from './Needs.svelte';
  import type { Sales, SalesOfToday } from './sales';
  import { isOver, standing } from '$admin/catalogue/programme/ways';
  import { word } from 'texts:admin-programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { may, operates } from '$admin/shared/session/session.svelte';
  import { Chores } from '$admin/shell/to-do/to-do.svelte';
  import { tell } from 'texts:admin';

  let { id: _ }: { id: string } = $props();
  /** Showtimes after today's; those of today are all shown. */
  const NEXT = 8;
  /** What a page of the list has at first: enough for most days. */
  const FIRST = 40;
  const EVERY_MS = 5_000;
  const SEASON_EVERY_MS = 60_000;
  const DAY_MS = 86_400_000;
  /** Doors are open that long before. */
  const DOORS_MS = DAY_MS / 12;
  /** Dates that were called off may have refunds to be made for so long. */
  const BACK_MS = 60 * DAY_MS;

  let all: Listed[] | undefined = $state.raw();
  /** All dates to come, and what was called off or postponed. */
  let season: Listed[] | undefined = $state.raw();
  let calledOff: Listed[] = $state.raw([]);
  let sales: Sales | undefined = $state.raw();
  let inside: Record<string, number> = $state({});
  /** Nothing of the house's own was on sale yet. */
  let fresh: boolean | undefined = $state();
  let problem: Problem | undefined = $state.raw();

  const at = $derived(Math.floor(now() / EVERY_MS) * EVERY_MS);
  const iso = (ms: number) => new Date(ms).toISOString();
  /** Also what began yesterday and is not over. */
  const isToday = (date: Listed) => playsToday(date, at) || (Date.parse(date.starts_at) < at && !isOver(date, at));
  const today = $derived(entriesOf(all ?? [], at).filter(isToday));
  const later = (dates: Listed[]) => entriesOf(dates, at).filter((date) => !isToday(date) && Date.parse(date.starts_at) > at);
  const next = $derived(later(all ?? []).slice(0, NEXT));
  const plays = (date: Listed) => !['draft', 'postponed', 'cancelled'].includes(date.state ?? 'draft');
  const tonight = $derived(today.filter(plays));
  const week = $derived(season?.filter((date) => plays(date) && Date.parse(date.starts_at) < at + 7 * DAY_MS) ?? []);
  /** Where most are bound for: its sale is the next step. */
  const soonest = $derived(today.find((date) => standing(date, at) === 'on_sale'));
  const staff = $derived(may('sell'));
  const manages = $derived(may('manage'));
  const needing = $derived([...new Map([...calledOff, ...(season ?? []), ...(all ?? [])].map((date) => [date.id, date])).values()]);
  const n = (value: number) => new Intl.NumberFormat(language()).format(value);

  /** Whether the list reaches beyond the last day that is shown, so that no time slot of that day is missing. */
  function isEnough(found: Listed[]): boolean {
    const [shownLast, readLast] = [later(found)[NEXT - 1], found.at(-1)];
    return !!shownLast && !!readLast && daysAmong(found)(readLast) > dayOf(shownLast);
  }
  repeat(EVERY_MS, async () => {
    try {
      const [first, isFresh] = await Promise.all([toCome(FIRST), fresh ?? (manages && isNew())]);
      let found = first;
      // A day with more showtimes than that is read to its end.
      if (found.length >= FIRST && !isEnough(found)) found = await toCome(FIRST * 25, isEnough);
      [all, fresh, problem] = [found, isFresh, undefined];
      const open = entriesOf(found, at).filter((date) => may('door') && date.places.sold && isToday(date) && !isOver(date, at) && Date.parse(date.starts_at) - at < DOORS_MS);
      await Promise.all(open.map(async ({ id, slots }) => {
        const answer = await given(client.GET('/api/v1/showtimes/{showtime}/attendance', { params: { path: { showtime: id }, query: slots ? { slots: 'day' } : {} } })).catch(() => undefined);
        if (answer) inside[id] = answer.inside;
      }));
    } catch (error) {
      problem = problemOf(error);
    }
  });
  /** There is an example now, or no longer. */
  async function anew(): Promise<void> {
    [all, fresh] = await Promise.all([toCome(FIRST), isNew()]).catch(() => [all, fresh]);
  }
  const chores = new Chores();
  let datesAre: 'loading' | 'known' | 'failed' = $state('loading');
  let day: SalesOfToday | undefined;
  async function readSales(): Promise<Sales> {
    day ??= new (await import('./sales')).SalesOfToday();
    return day.look(may('finance'));
  }
  repeat(SEASON_EVERY_MS, async () => {
    if (!staff) return;
    // The list above says what is wrong; who may not read orders has no sums.
    const settled = await Promise.allSettled([every({ from: iso(Date.now()) }), every({ from: iso(Date.now() - BACK_MS), state: 'cancelled,postponed' }), readSales()]);
    const [ahead, off, sums] = settled.map((one) => (one.status === 'fulfilled' ? one.value : undefined)) as [Listed[]?, Listed[]?, Sales?];
    [season, calledOff, sales] = [ahead ?? season, off ?? calledOff, sums ?? sales];
    datesAre = ahead && off ? 'known' : 'failed';
  });
  function filledText(part: number, all: number): string {
    const whole = Math.floor((part * 100) / Math.max(1, all));
    return part && !whole ? `< ${percent(0.01)}` : percent(whole / 100);
  }
</script>

<Head title={tell('today')} sub={shown(iso(at), houseZone, { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric', hour: 'numeric', minute: '2-digit' })}>
  {#if manages}<a class="button" href="/admin/programme">{word('programme.today.all')}</a><a class="button" href="/admin/event/new">{word('programme.new')}</a>{/if}
</Head>
{#if operates()}{#await import('$admin/operations/services/OperatorToDoList.svelte') then { default: ToDo }}<ToDo />{/await}{/if}
{#if problem}<Refusal {problem} />{/if}
{#if may('finance')}{#await import('$admin/finance/payments/Troubles.svelte') then { default: Troubles }}<Troubles />{/await}{/if}
{#if may('finance')}{#await import('$admin/selling/unusual-refunds/UnusualRefundNotice.svelte') then { default: UnusualNote }}<UnusualNote />{/await}{/if}
{#if manages}{#await import('$admin/shared/example/Example.svelte') then { default: Example }}<Example ongone={anew} />{/await}{/if}
{#if all && (manages || operates())}
  {#await import('$admin/shell/setup/SetupChecklist.svelte') then { default: Checklist }}<Checklist isSelling={!fresh} onfilled={anew} />{/await}
{/if}
{#if all && (all.length || !fresh)}
  <div class="day" class:alone={!staff}>
    <section class="card">
      <header><h2>{tell('today.now')}</h2>{#if tonight.length}<span class="dim push" data-tonight={sold(tonight)}>{word('programme.today.of', { sold: sold(tonight), n: seats(tonight) })}{#if takings(tonight)}, <Exact text={takings(tonight, true)} />{/if}</span>{/if}</header>
      {#if today.length}<ul class="plain">{#each today as date (date.id)}<Evening {date} {at} {staff} next={date === soonest} inside={inside[date.id]} />{/each}</ul>{:else}<p class="in dim">{tell('today.none')}</p>{/if}
    </section>
    {#if staff}<div class="beside"><Needs dates={needing} {at} {chores} {datesAre} />{#await import('$admin/subscriptions/renewal/RunningRenewalsCard.svelte') then { default: Running }}<Running zone={all[0]?.zone ?? houseZone} />{/await}</div>{/if}
    {#if staff && season}
      <dl class="figures">
        {#if sales}
          <div><dt>{word(may('finance') ? 'programme.today.sold' : 'programme.today.valid')}</dt><dd data-sold-today>{n(sales.tickets)}</dd>{#if sales.tickets}<dd>{word('programme.today.ways', { online: sales.online })}{sales.returned ? `; ${word('programme.today.returned', { n: sales.returned })}` : ''}</dd>{/if}</div>
          {#if sales.paid || sales.cash}<div><dt>{word(may('finance') ? 'programme.today.takings' : 'programme.today.orders')}</dt><dd>{#each (sales.paid || n(0)).split(/ (?=\+)/) as amount (amount)}<div><Exact text={amount} /></div>{/each}</dd>{#if sales.cash}<dd>{word('programme.today.cash', { price: sales.cash })}</dd>{/if}{#if sales.elsewhere}<dd>{word('programme.today.elsewhere', { price: sales.elsewhere })}</dd>{/if}</div>{/if}
        {/if}
        <div><dt>{word('programme.today.week')}</dt><dd>{n(sold(week))}</dd><dd>{word('programme.of', { n: seats(week) })}</dd></div>
        <div><dt>{word('programme.today.filled')}</dt><dd>{filledText(taken(week), seats(week))}</dd><dd>{word('programme.today.filled.more')}</dd></div>
      </dl>
    {/if}
    <section class="card">
      <header><h2>{tell('today.next')}</h2></header>
      {#if next.length}<ul class="plain">{#each next as date (date.id)}<Evening {date} {at} {staff} day />{/each}</ul>
      {:else}<div class="empty"><p>{tell('today.none.next')}</p>{#if manages}<a class="button" href="/admin/event/new">{word('programme.new')}</a>{/if}</div>{/if}
    </section>
  </div>
{:else if all && chores.all.length}
  <Needs dates={needing} {at} {chores} {datesAre} />
{:else if !all && !problem}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  .day { display: grid; gap: var(--gap); grid-template-columns: minmax(0, 1fr); }
  .day > * { min-inline-size: 0; margin: 0; }
  .beside { display: grid; gap: var(--gap); grid-template-columns: minmax(0, 1fr); align-content: start; }
  @media (max-width: 73.99em) { .beside { display: contents; } .beside > :global(:nth-child(n + 2)) { order: 1; } }
  @media (min-width: 74em) { .day:not(.alone) { grid-template: auto auto 1fr / minmax(0, 1fr) 23rem; } .beside { grid-area: 1 / 2 / span 3; } }
  p { margin: 0; }
</style>
