<!-- All dates of the house, month by month, as a list and as a calendar, and all its events; several dates can be chosen and changed
     together. What is looked for is in the address, what was chosen and typed outlasts a reload. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import type { Problem } from '$lib/api/problem';
  import { store, stored, visit } from '$lib/api/storage';
  import { date as shown, dayShort, time } from '$lib/i18n/format';
  import { go, here } from '$lib/navigation/router.svelte';
  import Publishing from '$admin/catalogue/events/EventPublishDialog.svelte';
  import Change from '$admin/catalogue/showtime-changes/ShowtimeChangeDialog.svelte';
  import Done from '$admin/catalogue/showtime-changes/ChangeDoneNotice.svelte';
  import { type Form, newForm } from '$admin/catalogue/showtime-changes/change-form';
  import { followPending } from '$admin/catalogue/showtime-changes/pending.svelte';
  import type { Row } from '$admin/catalogue/showtime-changes/preview-rows';
  import { draftsToSell } from '$admin/catalogue/showtimes/showtime-status';
  import { daysAmong, entriesOf, type Entry, idsOf, toggled } from '$admin/catalogue/showtimes/slot-days';
  import { dayAt } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { isLetter } from '$admin/shared/navigation/shortcuts.svelte';
  import { Latest } from '$admin/kit/latest';
  import { isEmpty, type Listed, pages } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import Bar from './Bar.svelte';
  import Calendar from './Calendar.svelte';
  import Copy from './Copy.svelte';
  import Events from './Events.svelte';
  import List from './List.svelte';
  import { addressOf, dayOf, fits, NOTHING, playsToday, span, step, type Wanted, wantedBy } from './months';
  import More from './More.svelte';
  import Progress from './Progress.svelte';
  import { run } from './run.svelte';
  import { ways } from './ways';
  import { word } from 'texts:admin-programme';

  let { id: _ }: { id: string } = $props();
  const READ_EVERY_MS = 20_000;
  const STEP_MS = 15_000;
  /** Pages that are looked through for the next date that fits, where a month has none. */
  const AHEAD_PAGES = 5;
  const KEY = `usher.programme.${organization()}`;

  /** An older selection is forgotten, so that nobody cancels performances that they no longer remember ticking. */
  const KEPT_MS = 5 * 60_000;
  const saved = stored<{ chosen: string[]; form?: Form; at: number }>(KEY, { chosen: [], at: 0 }, visit);
  const kept = Date.now() - saved.at < KEPT_MS ? saved : { chosen: [], form: undefined };
  /** Months that were read, each with its dates. */
  let months: Record<string, Listed[]> = $state.raw({});
  let whole = $state(false);
  let problem: Problem | undefined = $state.raw();
  let chosen: ReadonlySet<string> = $state.raw(new Set(kept.chosen));
  let form: Form | undefined = $state(kept.form);
  let changed: Row[] = $state.raw([]);
  /** What was selected when staff asked to publish. The list reloads meanwhile, which must not change the preview. */
  let publishing: Listed[] | undefined = $state.raw();
  let copying = $state(false);
  let weeks = $state(52);
  /** The categories of drafts' plans, to say what has no price. */
  let plans: Record<string, string[]> = $state({});
  let next: Listed | undefined = $state.raw();
  /** Nothing was ever played here. */
  let fresh = $state(false);
  let more: More | undefined = $state();

  const wanted = $derived(wantedBy(here.query));
  /** By the cluster's clock; nothing here changes by the second. */
  const at = $derived(Math.floor(now() / STEP_MS) * STEP_MS);
  const today = $derived(dayAt(at));
  const month = $derived(wanted.month || today.slice(0, 7));
  const all = $derived(months[month]);
  const dates = $derived((all ?? []).filter((date) => fits(date, wanted)));
  const isAhead = (entry: Entry) => playsToday(entry, at) || Date.parse(entry.slots?.at(-1)?.starts_at ?? entry.starts_at) > at;
  /** Of this month, what is over is shown when it is asked for; in a month that is over, all is. */
  const ahead = $derived(month === today.slice(0, 7) && !wanted.earlier ? entriesOf(dates, at).filter(isAhead).flatMap((entry) => entry.slots ?? [entry]) : dates);
  const listed = $derived(ahead.length ? ahead : dates);
  const picked = $derived(Object.values(months).flat().filter((date) => chosen.has(date.id)));
  /** The selected dates that are not called off, the earliest first. */
  const standing = $derived(picked.filter((date) => date.state !== 'cancelled').sort((a, b) => a.starts_at.localeCompare(b.starts_at)));
  const named = $derived(shown(`${month}-15T12:00:00Z`, 'UTC', { month: 'long', year: 'numeric' }));
  const searches = $derived(!!(wanted.venue || wanted.state || wanted.event || wanted.q));
  const to = (change: Partial<Wanted>) => addressOf({ ...wanted, ...change });
  const views = [['', 'list'], ['calendar', 'calendar'], ['events', 'events']] as const;
  onMount(() => void isEmpty().then((is) => (fresh = is), () => undefined));

  $effect(() => store(KEY, { chosen: [...chosen], form, at: Date.now() }, visit));

  const [reading, looking] = [new Latest(), new Latest()];
  /** Reads a month; the first page is shown at once, and one that was read before stays until it is read again. */
  function load(of: string): Promise<void> {
    return reading.run({ onproblem: (refusal) => (problem = refusal), read: async (signal) => {
      const read: Listed[] = [];
      let found: Listed[] = [];
      for await (const page of pages(span(of))) {
        if (signal.aborted) return;
        read.push(...page);
        const listedOn = daysAmong(read);
        found = read.filter((date) => listedOn(date).startsWith(of));
        if (!untrack(() => months[of])?.length || !whole) months = { ...months, [of]: found };
      }
      months = { ...months, [of]: found };
      [whole, problem] = [true, undefined];
    } });
  }
  $effect(() => {
    const of = month;
    untrack(() => {
      [whole, next] = [!!months[of], undefined];
      void load(of);
    });
  });
  repeat(READ_EVERY_MS, async () => {
    if (whole && !run.busy) await load(month);
  });
  /** What was changed is read again, in whichever month it is. */
  function reload(): Promise<void> {
    months = Object.fromEntries(Object.entries(months).filter(([of, some]) => of === month || some.some((date) => chosen.has(date.id))));
    return load(month);
  }
  followPending(reload);
  let ran = false;
  $effect(() => {
    if (ran && !run.busy) void untrack(reload);
    ran = run.busy;
  });

  $effect(() => {
    for (const plan of new Set(dates.filter((date) => date.state === 'draft').map((date) => date.plan ?? ''))) if (plan && !untrack(() => plans[plan])) void learn(plan);
  });
  async function learn(plan: string): Promise<void> {
    const found = await given(client.GET('/api/v1/plans/{plan}', { params: { path: { plan } } })).catch(() => undefined);
    if (found) plans[plan] = found.categories;
  }
  $effect(() => {
    const asked = wanted;
    if (whole && !dates.length) untrack(() => void look(asked, step(month, 1), looking.start()));
    return () => looking.cancel();
  });
  async function look(asked: Wanted, from: string, signal: AbortSignal): Promise<void> {
    const { venue, state, event } = asked;
    let read = 0;
    for await (const page of pages({ from: span(from).from, ...(venue ? { venue } : {}), ...(state ? { state } : {}), ...(event ? { event } : {}) })) {
      if (signal.aborted) return;
      const found = page.find((date) => dayOf(date) >= from && fits(date, asked));
      // Unless a month was chosen, an empty one gives way to the next that has something to show.
      if (found && !asked.month && asked.view !== 'events' && !asked.q) return go(addressOf({ ...asked, month: dayOf(found).slice(0, 7) }), true);
      if (found) return void (next = found);
      if (++read >= AHEAD_PAGES) return;
    }
  }

  const choose = (ids: Iterable<string>) => (chosen = new Set(ids));
  function putOnSale(date: Entry): void {
    choose(idsOf(date));
    form = newForm('on_sale', [date]);
  }
  async function applied(rows: Row[]): Promise<void> {
    await load(month);
    [form, publishing, changed, months] = [undefined, undefined, rows, all ? { [month]: all } : {}];
    choose([]);
  }
  function copy(concerned: Listed[], days: number): void {
    [copying, changed] = [false, []];
    choose([]);
    void run.start(concerned, days);
  }

  /** The date that the keys are about: where the focus is, or the first. */
  function key(event: KeyboardEvent): void {
    if (document.querySelector('dialog[open]')) return;
    const rows = [...document.querySelectorAll<HTMLElement>('[data-date]')];
    const focus = document.activeElement;
    const row = rows.findIndex((row) => row.contains(focus));
    const open = focus?.closest<HTMLElement>('[data-of]')?.dataset.of;
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (by && !event.ctrlKey && !event.metaKey && !event.altKey && (row >= 0 || focus === document.body || focus?.id === 'main')) {
      const to = rows[row < 0 ? 0 : Math.min(Math.max(row + by, 0), rows.length - 1)];
      (to?.matches('button') ? to : to?.querySelector<HTMLElement>('a'))?.focus();
      return event.preventDefault();
    }
    if (event.key === 'Escape' && chosen.size && !form && !document.querySelector('dialog[open], :popover-open')) return void choose([]);
    if (!isLetter(event)) return;
    const letter = event.key.toLowerCase();
    const date = entriesOf(dates, at).find((one) => one.id === (open ?? rows[row]?.dataset.date));
    const way = date && ways(date, at, plans[date.plan ?? '']).find((one) => one.key === letter);
    if (letter === 'n') go('/admin/event/new');
    else if (way) go(way.href);
    else if (letter === 'x' && date) choose(toggled(chosen, idsOf(date)));
    else return;
    event.preventDefault();
  }
</script>

<svelte:window onkeydown={key} />

<Head title={word('programme')} sub={all && !fresh && wanted.view !== 'events' ? word('programme.count', { n: dates.length, month: named }) : undefined}>
  <span class="either">{#each views as [view, name] (view)}<a href={to({ view })} aria-current={wanted.view === view ? 'page' : undefined}>{word(`programme.${name}`)}</a>{/each}</span>
  <a class="button" href="/admin/programme/import">{word('programme.import')}</a>
  <a class="button" class:main={!fresh} href="/admin/event/new">{word('programme.new')} <kbd aria-hidden="true">N</kbd></a>
</Head>
{#if wanted.view !== 'events' && !fresh}<div class="above">
  <span class="row">
    <a class="button" href={to({ month: step(month, -1) })} aria-label={word('programme.before')}>‹</a>
    <select class="input" aria-label={word('programme.month')} value={month} onchange={(e) => go(to({ month: e.currentTarget.value }))}>
      {#each Array.from({ length: 37 }, (_, n) => step(month, n - 12)) as one (one)}<option value={one}>{shown(`${one}-15T12:00:00Z`, 'UTC', { month: 'long', year: 'numeric' })}</option>{/each}
    </select>
    <a class="button" href={to({ month: step(month, 1) })} aria-label={word('programme.after')}>›</a>
  </span>
  <span class="keys push wide-only" aria-hidden="true"><span><kbd>↑</kbd><kbd>↓</kbd> {word('programme.date')}</span><span><kbd>S</kbd> {word('programme.sell')}</span><span><kbd>H</kbd> {word('programme.house')}</span><span><kbd>O</kbd> {word('programme.orders')}</span><span><kbd>D</kbd> {word('programme.door')}</span><span><kbd>X</kbd> {word('programme.key.choose')}</span></span>
</div>{/if}
{#if run.rows.length}<Progress />{/if}
<Done rows={changed} />
{#if problem}<Refusal {problem} retry={() => load(month)} />{/if}
<section class="card" aria-busy={!whole}>
  {#if !fresh || wanted.view === 'events'}<Bar {wanted} all={all ?? []} picked={wanted.view === 'events' ? [] : picked} onask={(asked) => (form = asked)} onpublish={() => (publishing = standing)} oncopy={() => (copying = true)} onnone={() => choose([])} />{/if}
  {#if wanted.view === 'events'}<Events q={wanted.q} {at} />
  {:else if fresh}<div class="empty"><p>{word('programme.empty.first')}</p><a class="button main" href="/admin">{word('programme.first.start')}</a></div>
  {:else if !all}{#if !problem}<div class="in"><div class="skeleton" aria-hidden="true"><div></div><div></div></div></div>{/if}
  {:else if dates.length && wanted.view}<Calendar dates={entriesOf(dates, at)} {month} {today} {at} onmore={(date, event) => more?.ask(date, event)} />
  {:else if dates.length}
    {#if listed.length < dates.length}<p class="earlier"><a class="button quiet" href={to({ earlier: '1' })}>{word('programme.earlier', { n: dates.length - listed.length })}</a></p>{/if}
    <List dates={entriesOf(listed, at)} {chosen} {at} {plans} onchoose={choose} onsale={putOnSale} onmore={(date, event) => more?.ask(date, event)} />
  {:else if whole}
    <div class="empty">
      <h2>{word(searches ? 'programme.empty.fits' : 'programme.empty', { month: named })}</h2>
      {#if next}{@const zone = next.zone ?? 'UTC'}<a class="button" href={to({ month: dayOf(next).slice(0, 7) })}>{word('programme.next', { when: `${dayShort(next.starts_at, zone)}, ${time(next.starts_at, zone)}, ${next.title}` })}</a>
      {:else if !searches}<p>{word('programme.empty.first')}</p><a class="button" href="/admin/event/new">{word('programme.new')}</a>{/if}
      {#if searches}<a class="button quiet" href={addressOf({ ...NOTHING, month: wanted.month, view: wanted.view })}>{word('programme.all')}</a>{/if}
    </div>
  {/if}
</section>
<More bind:this={more} {at} {plans} />
{#if form && picked.length && whole}<Change bind:form selected={picked} ondone={applied} onclose={() => (form = undefined)} />{/if}
{#if publishing}
  {@const events = [...new Map(publishing.filter((date) => date.event_state === 'draft').map(({ event: id, title }) => [id, { id, title }])).values()]}
  <Publishing {events} dates={publishing} edits={draftsToSell(publishing, Date.now())} ondone={applied} onclose={() => (publishing = undefined)} />
{/if}
{#if copying}<Copy bind:weeks dates={standing} onno={() => (copying = false)} onyes={copy} />{/if}

<style>
  .above { align-items: center; }
  .earlier { margin: 0; max-inline-size: none; padding: var(--s1) var(--s2); border-block-end: 1px solid var(--hair); }
</style>
