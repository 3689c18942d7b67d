<!-- Dates that have another version of a plan are moved to this one: first what would happen to seats that are sold, held or blocked,
     then for those that are chosen. Each date moves with everybody who has seats, or not at all. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '../../api/client';
  import { type Problem, problemOf } from '../../api/problem';
  import { date, day, time } from '../../i18n/format';
  import Exact from '../../parts/Exact.svelte';
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import Head from '../frame/Head.svelte';
  import { type Dated, playing } from '../programme';
  import Refusal from '../Refusal.svelte';
  import Drawing from './Drawing.svelte';
  import type { Mark } from './colours';
  import { type Kept, plansOf } from './trial.svelte';
  import { about, word } from './words';

  let { id }: { id: string } = $props();
  type Move = Schemas['PlanMove'];
  type Row = Dated & { move?: Move; problem?: Problem; done?: boolean };
  /** So many dates are looked at at a time. */
  const BESIDE = 3;

  let plan: Schemas['Plan'] | undefined = $state.raw();
  let versions: Kept[] = $state.raw([]);
  let rows: Row[] | undefined = $state.raw();
  let chosen: Record<string, boolean> = $state({});
  let at = $state('');
  let geometry: Record<string, Schemas['Geometry']> = $state.raw({});
  let asking = $state(false);
  let doing: { done: number; of: number } | undefined = $state();
  const [work, drawing] = [new Work(), new Work()];

  const put = (showtime: string, what: Partial<Row>) => (rows = rows?.map((row) => (row.showtime.id === showtime ? { ...row, ...what } : row)));
  const ask = (showtime: string, dry: boolean) => given(client.POST('/api/v1/showtimes/{showtime}/plan', { params: { path: { showtime } }, body: { plan: id, dry_run: dry } }));
  async function look(showtime: string): Promise<void> {
    try {
      const move = (await ask(showtime, true)) as Move;
      put(showtime, { move, problem: undefined });
      chosen[showtime] = move.possible;
    } catch (error) {
      put(showtime, { problem: problemOf(error) });
    }
  }
  const load = () => work.do(async () => {
    plan = await given(client.GET('/api/v1/plans/{plan}', { params: { path: { plan: id } } }));
    versions = await plansOf(plan.venue);
    const others = new Set(versions.map((one) => one.id).filter((one) => one !== id));
    rows = (await playing({ venue: plan.venue })).filter(({ showtime }) => others.has(showtime.plan ?? ''));
    const left = rows.map(({ showtime }) => showtime.id);
    await Promise.all(Array.from({ length: BESIDE }, async () => {
      for (let next = left.shift(); next; next = left.shift()) await look(next);
    }));
  });
  onMount(() => void load());

  const going = $derived((rows ?? []).filter(({ showtime, move, done }) => chosen[showtime.id] && move?.possible && !done));
  const possible = $derived((rows ?? []).filter(({ move, done }) => move?.possible && !done));
  const relabelled = $derived(going.reduce((all, { move }) => all + (move?.moved_count ?? 0), 0));
  const checked = $derived((rows ?? []).filter(({ move, problem }) => move || problem).length);

  const move = () => work.do(async () => {
    asking = false;
    const all = going.map(({ showtime }) => showtime.id);
    doing = { done: 0, of: all.length };
    for (const showtime of all) {
      try {
        await ask(showtime, false);
        put(showtime, { done: true });
      } catch (error) {
        // What was sold meanwhile may have no seat there.
        await look(showtime);
        put(showtime, { problem: problemOf(error) });
      }
      doing.done += 1;
    }
    doing = undefined;
  });

  const row = $derived(rows?.find(({ showtime }) => showtime.id === at));
  /** Seats that are in the way are on the plan that the date has; those that get another name are on the new one. */
  const inTheWay = $derived(!!row?.move && !row.move.possible);
  const shownPlan = $derived(inTheWay ? (row?.showtime.plan ?? id) : id);
  const shown = $derived(geometry[shownPlan]);
  const named = $derived(row?.move ? (inTheWay ? [...row.move.lost, ...row.move.repriced] : row.move.moved) : []);
  const marks = $derived.by(() => {
    const marked = new Map<number, Mark>();
    if (!shown || !named.length) return marked;
    const numbers = new Map(shown.places.map((place, i) => [place.id, i]));
    for (const seat of named) {
      const number = numbers.get((inTheWay ? seat.id : seat.to) ?? '');
      if (number !== undefined) marked.set(number, inTheWay ? (row?.move?.lost.includes(seat) ? 'wrong' : 'odd') : 'chosen');
    }
    return marked;
  });
  $effect(() => {
    const wanted = shownPlan;
    if (at && !geometry[wanted]) void drawing.do(async () => (geometry = { ...geometry, [wanted]: await given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan: wanted } } })) }));
  });

  const called = ({ event, showtime, zone }: Row) => `${event.title}, ${day(showtime.starts_at, zone)}, ${time(showtime.starts_at, zone)}`;
  const versionOf = (of: string) => {
    const one = versions.find((version) => version.id === of);
    return one ? `${one.name}${one.created_at ? `, ${date(one.created_at, Intl.DateTimeFormat().resolvedOptions().timeZone, { dateStyle: 'medium', timeStyle: 'short' })}` : ''}` : '';
  };
  const whatOf = ({ move, problem, done }: Row): string => {
    if (done) return word('venues.moved');
    if (problem) return problem.detail ?? problem.code;
    if (!move) return word('venues.checking');
    if (move.possible) return move.moved_count ? word('venues.renamed', { n: move.moved_count }) : word('venues.same');
    return [move.lost_count && word('venues.lost', { n: move.lost_count }), move.repriced_count && word('venues.repriced', { n: move.repriced_count }), move.areas.length && word('venues.lost.areas', { names: move.areas.map(({ label }) => label).join(', ') })].filter(Boolean).join(' · ');
  };
</script>

<Head title={word('venues.move.to', { name: plan?.name ?? '' })} sub={versionOf(id)} back={{ href: '/admin/venues', name: word('venues') }}>
  {#if possible.length}<button class="button main" type="button" disabled={work.busy || !going.length} onclick={() => (asking = true)}>{word('venues.move.dates', { n: going.length })}</button>{/if}
</Head>
<p class="lead">{word('venues.move.lead')}</p>
{#if work.problem}<Refusal problem={work.problem} retry={load} />{/if}
{#if doing}<div class="note" role="status"><p>{word('venues.moving', { done: doing.done, of: doing.of })}</p><span class="bar" aria-hidden="true"><i style:inline-size="{(doing.done / doing.of) * 100}%"></i></span></div>
{:else if rows && checked < rows.length}<p class="small dim" role="status">{word('venues.checked', { done: checked, of: rows.length })}</p>{/if}

{#if rows?.length}
  <div class="split">
    <div class="table-scroll card">
      <table class="list-table cards">
        <thead><tr><td><input type="checkbox" aria-label={word('venues.choose.all')} checked={!!possible.length && going.length === possible.length} indeterminate={!!going.length && going.length < possible.length} onchange={(e) => { for (const { showtime } of possible) chosen[showtime.id] = e.currentTarget.checked; }} /></td><th scope="col">{word('venues.date')}</th><th scope="col" class="grow">{word('venues.happens')}</th><td></td></tr></thead>
        <tbody>
          {#each rows as one (one.showtime.id)}
            <tr aria-current={at === one.showtime.id ? 'true' : undefined} data-move={one.done ? 'done' : one.move ? String(one.move.possible) : ''}>
              <td><input type="checkbox" aria-label={word('venues.choose.date', { name: called(one) })} disabled={!one.move?.possible || one.done} bind:checked={() => !!chosen[one.showtime.id] && !one.done, (to) => (chosen[one.showtime.id] = to)} /></td>
              <th scope="row"><a href="/admin/house/{one.showtime.id}">{one.event.title}</a><br /><span class="date"><Exact text={`${day(one.showtime.starts_at, one.zone)}, ${time(one.showtime.starts_at, one.zone)}`} /></span></th>
              <td class="whole">{#if one.move && !one.move.possible && !one.done}<span class="tag bad">{word('venues.not.possible')}</span> {/if}{whatOf(one)}</td>
              <td>{#if one.move && !one.done}<span class="acts"><button type="button" aria-label={about('venues.show', called(one))} aria-pressed={at === one.showtime.id} onclick={() => (at = one.showtime.id)}>{word('venues.show')}</button></span>{/if}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
    <aside class="card" aria-live="polite">
      {#if row?.move}
        <header><h2>{called(row)}</h2></header>
        <div class="in stack">
          <p>{word(inTheWay ? 'venues.on.old' : 'venues.on.new')} {#if row.move.unchanged}{word('venues.unchanged', { n: row.move.unchanged })}{/if}</p>
          {#if drawing.problem}<Refusal problem={drawing.problem} />{/if}
        </div>
        {#if shown}<Drawing plan={shown} name={word('venues.drawn', { name: plan?.name ?? '' })} {marks} legend={false} />{/if}
        {#if named.length}
          <ul class="plain named">
            {#each named as seat (seat.id)}<li>{seat.label}{#if !inTheWay && seat.to_label !== seat.label}&nbsp;→ {seat.to_label}{/if} <span class="dim">{word(`venues.was.${seat.state as 'held' | 'sold' | 'blocked'}`)}</span></li>{/each}
          </ul>
        {/if}
      {:else}
        <p class="in dim">{word('venues.show.hint')}</p>
      {/if}
    </aside>
  </div>
{:else if rows}
  <div class="card empty"><h2>{word('venues.move.none')}</h2><p>{word('venues.move.none.more')}</p><a class="button" href="/admin/venues">{word('venues.all')}</a></div>
{:else if !work.problem}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}
{#if asking}
  <Confirm title={word('venues.move.sure', { n: going.length })} does={word('venues.move.dates', { n: going.length })} busy={work.busy} onyes={move} onno={() => (asking = false)}>
    <p>{relabelled ? word('venues.move.sure.renamed', { n: relabelled }) : word('venues.move.sure.same')}</p>
  </Confirm>
{/if}

<style>
  aside { --drawing: 20rem; }
  .date { font-weight: 400; color: var(--ink-2); }
  .bar i { background: var(--accent); }
  .named { max-block-size: 14rem; overflow-y: auto; padding: var(--s3) var(--s4); border-block-start: 1px solid var(--hair); }
  h2 { overflow-wrap: anywhere; }
  @media (min-width: 40em) { tbody th { min-inline-size: 15rem; } }
</style>
