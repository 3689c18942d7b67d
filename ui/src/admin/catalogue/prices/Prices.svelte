<!-- What tickets of an event cost: price groups on the plan in their colours, kinds of ticket, what buyers pay in the end, and for which
     dates it holds. Tickets that are sold keep their price. Without an `id` it is for the dates in the address, of any events. -->
<script lang="ts">
  import { onDestroy, onMount, tick } from 'svelte';
  import '$domain/seat-map/seats.css';
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { store, stored, visit } from '$lib/api/storage';
  import { here } from '$lib/navigation/router.svelte';
  import Done from '$admin/catalogue/showtime-changes/ChangeDoneNotice.svelte';
  import Preview from '$admin/catalogue/showtime-changes/ChangePreviewDialog.svelte';
  import { type Edit, editOf, type Row, rowsForPlan } from '$admin/catalogue/showtime-changes/preview-rows';
  import { commonest } from '$admin/catalogue/showtimes/commonest';
  import { copyName } from '$admin/catalogue/showtimes/offered-plans';
  import { datesOf, eventOf, events } from '$admin/catalogue/showtimes/reading';
  import type { Showtime } from '$admin/catalogue/showtimes/series';
  import { draftsToSell } from '$admin/catalogue/showtimes/showtime-status';
  import Steps from '$admin/catalogue/showtimes/Steps.svelte';
  import Published from '$admin/catalogue/events/EventPublishedNotice.svelte';
  import Publishing from '$admin/catalogue/events/EventPublishDialog.svelte';
  import Unpayable from '$admin/catalogue/events/EventUnpayableWarning.svelte';
  import Tabs from '$admin/catalogue/events/Tabs.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { isLetter } from '$admin/shared/navigation/shortcuts.svelte';
  import { upcoming } from '$admin/shared/showtimes/programme';
  import { each } from '$admin/catalogue/plan-editor/dates';
  import { costsMoney } from '$domain/showtimes/sale';
  import { method } from '$admin/shared/payments/method';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { type Defaults, hasExtras, readDefaults, saveDefaults, withDefaults } from './defaults';
  import Extras from './Extras.svelte';
  import Grid from './Grid.svelte';
  import { type Form, paint, type Painted, repainted, settled } from './painting';
  import Plan from './Plan.svelte';
  import { type Fault, faults as faultsOf, fitted, type Group, keyOf, pricesOf, type Sheet, sheetOf, takenOver } from './sheet';
  import Targets from './Targets.svelte';
  import { word } from 'texts:admin-prices';

  let { id }: { id: string } = $props();
  // svelte-ignore state_referenced_locally
  const kept = `usher.prices.${id}`;
  type Kept = { sheet: Sheet; painted: [number, string][]; of: string; was: string };

  const asked = new URLSearchParams(here.query).get('dates')?.split(',') ?? [];
  let ownEvents: Schemas['Event'][] | undefined = $state.raw();
  const event = $derived(id ? ownEvents?.[0] : undefined);
  let phase = $state(0);
  let dates: Showtime[] = $state.raw([]);
  let geometry: Schemas['Geometry'] | undefined = $state.raw();
  let sheet: Sheet | undefined = $state();
  let painted: Painted = $state.raw(new Map());
  /** The date whose prices are shown, and the sheet as it was read. */
  let of: Showtime | undefined = $state.raw();
  let was = $state('');
  let some = $state(false);
  let chosen: ReadonlySet<string> = $state.raw(new Set());
  let problem: Problem | undefined = $state.raw();
  let review: { edits: Edit[]; sells: boolean; publishes: boolean } | undefined = $state.raw();
  let changed: Row[] = $state.raw([]);
  let busy = $state(false);
  let published = $state(false);
  let lit: ReadonlySet<string> = $state.raw(new Set());
  let brush = $state('');
  /** Seats that are held, sold or blocked on any of the dates: nobody can give them another price. */
  let used: ReadonlySet<number> = $state.raw(new Set());
  let others: Schemas['Event'][] | undefined = $state.raw();
  let template = $state('');
  let taken = $state('');
  let defaults: Defaults | undefined = $state.raw();
  let keepsDefaults = $state(false);
  const offersDefaults = $derived.by(() => !!defaults && !hasExtras(defaults) && !!sheet && hasExtras(sheet));

  const isPriced = (one: Showtime) => one.price_tiers.some((tier) => tier.categories.length);
  const coming = $derived(dates.filter((one) => (one.state === 'postponed' || Date.parse(one.ends_at ?? one.starts_at) > Date.now()) && one.state !== 'cancelled'));
  /** Plans with standing places that share this key differ only in capacity, as far as prices go. */
  let families: Record<string, string> = $state({});
  const familyOf = ({ plan }: Showtime) => (!painted.size && families[plan ?? '']) || plan;
  /** Dates on the same plan: the others have categories of their own. */
  const isAlike = (one: Showtime) => !!of && familyOf(one) === familyOf(of);
  const alike = $derived(coming.filter(isAlike));
  const targets = $derived(some ? alike.filter((one) => chosen.has(one.id)) : alike);
  const drafts = $derived(targets.filter((one) => one.state === 'draft'));
  const categories = $derived(geometry?.categories.map((one) => one.name) ?? []);
  const own = (seat: number) => categories[geometry?.places[seat]?.category ?? -1] ?? '';
  const places = $derived.by(() => {
    const found = new Map<string, number>();
    const add = (name: string | undefined, n: number) => name && found.set(name, (found.get(name) ?? 0) + n);
    geometry?.places.forEach((_, seat) => add(painted.get(seat) ?? own(seat), 1));
    for (const area of geometry?.areas ?? []) add(categories[area.category ?? -1], area.capacity);
    return found;
  });
  const seats = (group: Group) => group.categories.reduce((sum, name) => sum + (places.get(name) ?? 0), 0);
  const faults = $derived(sheet ? faultsOf(sheet).filter(({ at, what }) => what !== 'none' || sheet?.groups.some((group) => at.startsWith(`${group.id}/`) && seats(group))) : []);
  const wrong = $derived(faults.some((fault) => fault.what !== 'none'));
  const dirty = $derived(!!sheet && (painted.size > 0 || JSON.stringify(sheet) !== was));
  const tints = $derived(new Map(sheet?.groups.filter((group) => group.id === brush || sheet?.columns.some((column) => group.cells[column.id]?.[0])).flatMap((group) => group.categories.map((name): [string, number] => [name, group.tint]))));
  const painter = $derived(sheet?.groups.find((group) => group.id === brush));
  const hasPrice = $derived(!!sheet && pricesOf(sheet).price_tiers.length > 0);
  const differs = $derived(dirty || targets.some((one) => of && keyOf(one) !== keyOf(of)));
  const unpublished = $derived(ownEvents?.filter((one) => one.state !== 'published') ?? []);
  const live = $derived(!!ownEvents && !unpublished.length);
  const seated = $derived(!!geometry?.places.length);
  /** Painted seats go into one event's own copy of the plan. */
  const mayPaint = $derived(seated && !!id);
  const ownPlan = $derived(copyName(geometry?.name ?? '', event?.title ?? ''));
  const can = $derived(!busy && targets.length > 0 && !wrong && hasPrice);
  $effect(() => {
    if (sheet && of) store(kept, dirty ? ({ sheet: $state.snapshot(sheet), painted: [...painted], of: of.id, was } satisfies Kept) : null, visit);
  });

  $effect(() => {
    if (!painter) return;
    const all = targets.filter((one) => one.state !== 'draft');
    each(all, (one) => given(client.GET('/api/v1/showtimes/{showtime}/seats', { params: { path: { showtime: one.id } } }))).then((found) => {
      used = new Set(found.flatMap((seats) => [...(typeof seats === 'string' ? '' : seats.states)].flatMap((state, seat) => (state === '0' ? [] : [seat]))));
    }, () => undefined);
  });

  /** Shows the prices of a date. */
  async function show(one: Showtime): Promise<void> {
    if (one.plan && one.plan !== of?.plan) geometry = await given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan: one.plan } } }));
    [of, painted, brush, taken] = [one, new Map(), '', ''];
    sheet = sheetOf(withDefaults(one, defaults), geometry?.categories.map((category) => category.name) ?? []);
    was = JSON.stringify(sheet);
  }
  async function read(): Promise<void> {
    if (id) return void ([ownEvents, dates] = await Promise.all([Promise.all([eventOf(id)]), datesOf(id)]));
    const [all, ahead] = await Promise.all([events(), upcoming()]);
    dates = ahead.filter((one) => asked.includes(one.id));
    ownEvents = all.filter((one) => dates.some((date) => date.event === one.id));
  }
  async function load(): Promise<void> {
    try {
      [defaults] = await Promise.all([readDefaults(), read()]);
      keepsDefaults = !dates.some(isPriced);
      problem = undefined;
      const before = stored<Kept | undefined>(kept, undefined, visit);
      const first = coming.find((one) => (asked.length ? asked.includes(one.id) : one.id === before?.of)) ?? usual();
      if (!first) return;
      const plans = [...new Set(coming.flatMap((one) => one.plan ?? []))];
      if (plans.length > 1) await each(plans, async (plan) => {
        const found = await given(client.GET('/api/v1/plans/{plan}', { params: { path: { plan } } }));
        if (found.places > found.seats) families[plan] = JSON.stringify([found.venue, found.seats && found.name, found.seats, found.categories]);
      });
      await show(first);
      if (asked.length) [some, chosen] = [true, new Set(asked)];
      // What was typed before the page was loaded anew, unless the prices are others by now.
      if (before?.of === first.id && before.was === was) [sheet, painted] = [before.sheet, new Map(before.painted)];
    } catch (error) {
      problem = problemOf(error);
    }
  }
  /** The first date of those with the prices that most have. */
  function usual(): Showtime | undefined {
    const keys = coming.map(keyOf);
    return coming[keys.indexOf(commonest(keys) ?? '')];
  }
  onMount(load);

  async function applied(rows: Row[]): Promise<void> {
    const [reviewed, ids] = [review, new Set(rows.map((row) => row.id))];
    const priced = reviewed?.edits.find((edit) => edit.patch.price_tiers && ids.has(edit.id));
    if (priced) made = undefined;
    try {
      await read();
      const saved = dates.find((one) => one.id === priced?.id);
      if (saved) await show(saved);
      if (saved && sheet && offersDefaults && keepsDefaults) defaults = await saveDefaults(pricesOf(sheet));
    } catch (error) {
      problem = problemOf(error);
    }
    [changed, published] = [rows, !!reviewed?.publishes && live];
    closeReview();
  }
  /** The preview needs the painted plan to exist. If no performance got it, it would only clutter the venue. */
  function closeReview(): void {
    if (made) client.DELETE('/api/v1/plans/{plan}', { params: { path: { plan: made.plan } } }).catch(() => undefined);
    [review, made] = [undefined, undefined];
  }
  onDestroy(closeReview);
  /** The plan of what is painted: asked for again it is the same. */
  let made: { of: string; plan: string } | undefined;
  async function planOf(next: Painted): Promise<string> {
    const key = JSON.stringify([of?.plan, ...next]);
    if (made?.of === key) return made.plan;
    const path = { plan: of?.plan ?? '' };
    const [form, { venue }] = await Promise.all([given(client.GET('/api/v1/plans/{plan}/export', { params: { path } })), given(client.GET('/api/v1/plans/{plan}', { params: { path } }))]);
    const body = repainted(form as unknown as Form, geometry?.places.map((place) => place.id) ?? [], next, ownPlan);
    const { id: plan } = await given(client.POST('/api/v1/venues/{venue}/plans', { params: { path: { venue } }, body: body as unknown as Record<string, never> }));
    made = { of: key, plan: plan ?? '' };
    return made.plan;
  }
  /** A draft can drop a price group only while all its seats are free: it may have blocks or imported tickets. */
  async function tiersFor(one: Showtime, next: Showtime['price_tiers']): Promise<Showtime['price_tiers']> {
    const [all, fewer] = [fitted(one.price_tiers, next, false), fitted(one.price_tiers, next, one.state === 'draft')];
    if (fewer.length === all.length) return all;
    const { places: now } = await given(client.GET('/api/v1/showtimes/{showtime}/availability', { params: { path: { showtime: one.id } } }));
    return now.sold + now.held + now.blocked ? all : fewer;
  }
  async function save(sells: boolean): Promise<void> {
    if (!sheet || !of) return;
    [busy, problem] = [true, undefined];
    try {
      const next = painted.size ? settled($state.snapshot(sheet), painted, categories, (name) => places.get(name) ?? 0) : { sheet, painted };
      const { price_tiers, fees, taxes } = pricesOf(next.sheet);
      const plan = painted.size ? { plan: await planOf(next.painted) } : {};
      // Putting on sale without having typed anything leaves each performance its own prices.
      const edits: Edit[] = await each(sells && !dirty ? drafts : targets, async (one) => {
        const prices = sells && !dirty && isPriced(one) ? {} : { ...plan, price_tiers: await tiersFor(one, price_tiers), fees, taxes };
        return editOf(one, { ...prices, ...(sells && one.state === 'draft' ? { state: 'on_sale' } : {}) });
      });
      const publishes = sells && !live;
      if (publishes) edits.push(...draftsToSell(coming.filter((one) => !targets.includes(one)), Date.now()));
      [busy, review] = [false, { edits, sells, publishes }];
    } catch (error) {
      [busy, problem] = [false, problemOf(error)];
    }
  }
  async function takeOver(): Promise<void> {
    try {
      const from = (await datesOf(template)).findLast((one) => one.state !== 'cancelled' && isPriced(one));
      if (from) sheet = takenOver(from, categories);
      taken = word(from ? 'prices.template.done' : 'prices.template.none', { title: others?.find((one) => one.id === template)?.title ?? '' });
    } catch (error) {
      problem = problemOf(error);
    }
  }
  const lead = async ({ at, phase: wanted = phase }: Fault) => {
    phase = wanted;
    await tick();
    const field = document.getElementById(at);
    field?.closest('details')?.setAttribute('open', '');
    field?.focus();
  };
  const onkeydown = (e: KeyboardEvent) => {
    if (review) return;
    if (e.key === 'Escape') brush = '';
    const group = /^[1-9]$/.test(e.key) && isLetter(e) && mayPaint && sheet?.groups[Number(e.key) - 1];
    if (group) brush = brush === group.id ? '' : group.id;
  };
</script>

<svelte:window {onkeydown} />
<Head title={event?.title ?? (ownEvents?.length ? word('prices.events', { n: ownEvents.length }) : word('prices'))} window={event ? `${word('prices')}: ${event.title}` : undefined} back={{ href: '/admin/programme', name: word('prices.programme') }} sub={dirty ? word('prices.unsaved') : undefined}>
  {#if sheet}
    {#if dirty}<button class="button quiet" type="button" disabled={busy} onclick={() => of && show(of)}>{word('prices.undo')}</button>{/if}
    {#if differs}<button class="button" class:main={live && !drafts.length} type="button" disabled={!can} onclick={() => save(false)}>{word('prices.review')}</button>{/if}
    {#if !live}<button class="button main" type="button" disabled={!can} onclick={() => save(true)}>{word(dirty ? 'prices.publish.save' : id ? 'prices.publish' : 'prices.publish.several')}</button>
    {:else if drafts.length}<button class="button main" type="button" disabled={!can} onclick={() => save(true)}>{word(dirty ? 'prices.sell.save' : 'prices.sell', { n: drafts.length })}…</button>{/if}
  {/if}
</Head>
{#if id}<Tabs event={id} at="prices" />{/if}
{#if event && sheet}<Steps event={id} {dates} at="prices" />{/if}
{#if problem}<Refusal {problem} retry={sheet ? undefined : load} />{/if}
{#if published && id}<Published event={id} {dates} />{:else}<Done rows={changed} />{/if}
{#if !method.isMissing && (published || changed.length)}<Unpayable dates={dates.filter((one) => one.state === 'on_sale' && costsMoney(one))} />{/if}
{#snippet copyNote()}{#if painted.size}<p class="note warn">{word('prices.paint.copy', { name: ownPlan })}</p>{/if}{/snippet}
{#if review}
  {@const { edits, sells, publishes } = review}
  {@const common = { edits, pricesOf: of?.id, partSize: rowsForPlan(painted.size && (geometry?.places.length ?? 0)), ondone: applied, onclose: closeReview }}
  {#if publishes}<Publishing events={unpublished} {dates} {...common}>{@render copyNote()}</Publishing>
  {:else}<Preview title={word(sells ? 'prices.title.sell' : 'prices.title')} action={(n) => word(sells && !dirty ? 'prices.sell' : 'prices.save', { n })} {...common}><p>{word('prices.keep')}</p>{@render copyNote()}</Preview>{/if}
{/if}
{#if sheet && geometry && of}
  <div class="stack">
    <section class="card" aria-labelledby="prices">
      <header><h2 id="prices">{word('prices')}</h2><span class="dim">{some ? word('prices.for.some', { n: targets.length }) : word('prices.for.all', { n: targets.length })}</span></header>
      <div class="paint">
        {#if mayPaint}<div class="side">
          <Plan {geometry} {painted} {tints} lit={painter ? new Set() : lit} name={word('prices.plan', { name: geometry.name })} onpaint={painter && !busy ? (some) => (painted = paint(painted, some.filter((seat) => !used.has(seat)), painter, own)) : undefined} />
          <p class="small dim row" role="status">{painter ? `${word('prices.paint.on', { name: painter.name })}${used.size ? ` ${word('prices.paint.used', { n: used.size })}` : ''}` : painted.size ? word('prices.paint.plan', { n: painted.size }) : word('prices.paint.hint')}{#if painter}<button class="button quiet" type="button" onclick={() => (brush = '')}>{word('prices.paint.off')}</button>{/if}</p>
        </div>{/if}
        <div class="sums"><Grid bind:sheet bind:brush bind:shown={phase} known={categories} {seated} {mayPaint} {faults} zone={of.zone ?? 'UTC'} {seats} onlit={(names) => (lit = new Set(names))} /></div>
      </div>
      {#if faults.length}
        <ul class="todo plain" aria-label={word('prices.missing')}>
          {#each faults as fault (`${fault.at} ${fault.what}`)}<li data-fault={fault.what}><span class="sign" class:bad={fault.what !== 'none'} class:warn={fault.what === 'none'} aria-hidden="true">{fault.what === 'none' ? '?' : '!'}</span><button class="button quiet" type="button" onclick={() => lead(fault)}>{['amount', 'rate', 'step'].includes(fault.what) && fault.name ? `${fault.name}: ` : ''}{word(`prices.wrong.${fault.what}`, { name: fault.name })}</button></li>{/each}
        </ul>
      {/if}
    </section>
    <Extras bind:sheet {faults} {places} {seated} fresh={!dates.some(isPriced)}>
      {#if offersDefaults}<label class="check"><input type="checkbox" bind:checked={keepsDefaults} />{word('prices.defaults.keep')}</label>{/if}
    </Extras>
    {#if !others || others.length}<details class="card" open={!dates.some(isPriced)} ontoggle={async (e) => { if (e.currentTarget.open && !others) others = (await events().catch(() => [])).filter((one) => one.id !== id); }}><summary>{word('prices.template')}</summary>
      <form class="in row" onsubmit={(e) => { e.preventDefault(); void takeOver(); }}>
        <label class="field"><span>{word('prices.template.of')}</span><select bind:value={template} required><option value="">–</option>{#each others ?? [] as one (one.id)}<option value={one.id}>{one.title}</option>{/each}</select></label>
        <button class="button" disabled={!template}>{word('prices.template.do')}</button>
        <span role="status">{taken}</span>
      </form></details>{/if}
    <Targets titles={new Map(id ? [] : ownEvents?.map((one) => [one.id, one.title]))} dates={coming} {of} {isAlike} bind:some bind:chosen {busy} onshow={(one) => void show(one).catch((error) => (problem = problemOf(error)))} />
  </div>
{:else if event && !coming.length}
  <div class="card empty"><h2>{word(dates.length ? 'prices.over' : 'prices.empty')}</h2><p>{word(dates.length ? 'prices.over.why' : 'prices.empty.why')}</p><a class="button main" href="/admin/dates/{id}">{word('prices.empty.do')}</a></div>
{:else if ownEvents && !coming.length}
  <div class="card empty"><h2>{word('prices.over')}</h2><p>{word('prices.over.why')}</p></div>
{:else if !problem}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  .paint { display: grid; grid-template-columns: minmax(0, 1fr); }
  .side { padding: var(--s4); min-inline-size: 0; max-inline-size: 40rem; }
  .sums { min-inline-size: 0; border-block-start: 1px solid var(--hair); }
  .sums:first-child { border: 0; }
  @media (min-width: 74em) { .paint:has(.side) { grid-template-columns: minmax(0, 1fr) minmax(27rem, max-content); } .side + .sums { border: 0; border-inline-start: 1px solid var(--hair); max-inline-size: 44rem; } }
  .todo { border-block-start: 1px solid var(--hair); }
  .todo > li { min-block-size: 2.25rem; padding-block: 0; }
  summary { padding: var(--s2) var(--s4); min-block-size: calc(var(--control) + var(--s3)); align-content: center; font-weight: 650; cursor: pointer; }
  details > .in { padding: 0 var(--s4) var(--s4); align-items: end; }
</style>
