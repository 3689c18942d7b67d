<!-- Drawing a seating plan, or changing one: saving makes a version of its own, since dates play in the one that is there. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { time } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { houseZone } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import type { Dated } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { type Problem, problemsOf, stops } from './check';
  import Chosen from './Chosen.svelte';
  import { datesIn, takenIn } from './dates';
  import { Drawing } from './drawing.svelte';
  import { keysOf } from './keys';
  import Field from './Number.svelte';
  import { Paper } from './paper';
  import { emptyPlan, placesOf, read, seatsOf } from './plan';
  import Saving from './Saving.svelte';
  import Sheet from './Sheet.svelte';
  import { effectTold, toldOf } from './told';
  import Tools from './Tools.svelte';
  import { keepPicture, keptPicture, readPicture, type Tracing } from './tracing';
  import { compare, type Effect, effects, prevents, soldSeats } from './used';
  import FileField from '$admin/kit/FileField.svelte';
  import { word } from 'texts:admin-plan';

  let { id }: { id: string } = $props();
  /** Problems are looked for once nothing has been done for so long. */
  const PAUSE_MS = 150;
  /** Problems of a kind that are listed. */
  const LISTED = 6;

  let drawing: Drawing | undefined = $state.raw();
  let base: Schemas['Plan'] | undefined = $state.raw();
  let venue: Schemas['Venue'] | undefined = $state.raw();
  let venues: Schemas['Venue'][] | undefined = $state.raw();
  let dates: Dated[] = $state.raw([]);
  let taken: ReturnType<typeof takenIn> | undefined;
  let problems: Problem[] = $state.raw([]);
  let happens: Effect[] = $state.raw([]);
  let sold: ReadonlySet<string> | undefined = $state.raw();
  let picture: Tracing | undefined = $state.raw();
  let pictureIsWrong = $state(false);
  let names = $state(true);
  let numbers = $state(true);
  let snaps = $state(true);
  let saving = $state(false);
  let told = $state('');
  let sheet: Sheet | undefined = $state();
  let panel: HTMLElement | undefined = $state();
  const work = new Work();

  const paper = $derived(drawing && new Paper(drawing.plan));
  const draftOf = () => base?.id ?? `new.${venue?.id}`;
  const blocking = $derived(problems.filter(stops));

  const load = () => work.do(async () => {
    if (id === 'new') {
      const of = new URLSearchParams(here.query).get('venue');
      if (!of) return void (venues = (await every((query) => given(client.GET('/api/v1/venues', { params: { query } })))).filter((one) => one.organization === organization()));
      venue = await given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue: of } } }));
      drawing = new Drawing(draftOf(), emptyPlan(word('plan.new'), word('plan.category.first'), word('plan.tool.stage'), word('plan.drawn')));
      if (!seatsOf(drawing.plan).length) drawing.tool = 'block';
    } else {
      const path = { params: { path: { plan: id } } };
      const [plan, form] = await Promise.all([given(client.GET('/api/v1/plans/{plan}', path)), given(client.GET('/api/v1/plans/{plan}/export', path))]);
      base = plan;
      venue = await given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue: plan.venue } } }));
      drawing = new Drawing(draftOf(), read(form));
      void datesIn(id).then((all) => (dates = all), () => undefined);
    }
    picture = await keptPicture(draftOf());
  });
  onMount(() => {
    void load();
    return () => drawing?.leave();
  });

  /** Finds the sold seats, and what the changes do to places that are taken. */
  async function look(): Promise<void> {
    const [of, plan] = [base?.id, drawing?.plan];
    if (!of || !plan || !dates.length) return void (happens = []);
    taken ??= takenIn(of, dates);
    try {
      const { before, played } = await taken;
      if (of !== base?.id) return;
      sold ??= soldSeats(before, played);
      if (plan === drawing?.plan) happens = drawing.changed ? effects(compare(plan, before), played) : [];
    } catch {
      // Asked again after the next change, and before saving.
      taken = undefined;
    }
  }
  $effect(() => {
    const plan = drawing?.plan;
    void dates;
    if (!plan) return;
    const timer = setTimeout(() => {
      problems = problemsOf(plan);
      void look();
    }, PAUSE_MS);
    return () => clearTimeout(timer);
  });

  function show(problem: Problem): void {
    if (!drawing) return;
    drawing.tool = 'select';
    drawing.choose(problem.ids);
    sheet?.reveal();
  }
  const saved = (plan: Schemas['Plan']) => {
    if (!plan.id) return;
    void keepPicture(draftOf(), undefined);
    [base, dates, happens, taken, sold] = [plan, [], [], undefined, undefined];
    drawing?.isSaved(plan.id);
    void keepPicture(plan.id, picture);
    // The same page goes on with the new version, and with all that can be undone.
    history.replaceState(null, '', `/admin/plan/${plan.id}`);
  };
  function closed(said = '', moved: readonly Dated[] = []): void {
    [saving, told] = [false, said];
    if (moved.length && base?.id) void datesIn(base.id).then((all) => ([dates, taken] = [all, undefined]), () => undefined);
  }
  async function trace(event: Event & { currentTarget: HTMLInputElement }): Promise<void> {
    const file = event.currentTarget.files?.[0];
    if (!file || !drawing) return;
    pictureIsWrong = false;
    try {
      lay(await readPicture(file, drawing.plan.size.x || 1_000));
    } catch {
      pictureIsWrong = true;
    }
  }
  function lay(to: Tracing | undefined): void {
    picture = to;
    void keepPicture(draftOf(), to);
  }
  const key = $derived(drawing && keysOf(drawing, () => sheet));
  const status = $derived(drawing ? toldOf(drawing.plan, drawing.chosen) : '');
  const before = (event: BeforeUnloadEvent) => {
    drawing?.leave();
    if (drawing?.draft && !drawing.draft.kept) event.preventDefault();
  };
</script>

<svelte:window onkeydown={(event) => { if (!saving) key?.(event); }} onbeforeunload={before} onpagehide={() => drawing?.leave()} />

<Head title={drawing?.plan.name ?? word('plan.title')} window={drawing ? `${word('plan.title')}: ${drawing.plan.name}` : undefined} back={venue ? { href: `/admin/venue/${venue.id}`, name: venue.name } : undefined}>
  {#snippet sub()}{#if drawing}{word('plan.places', { n: placesOf(drawing.plan) })}{#if dates.length}&nbsp;· {word('plan.dates', { n: dates.length })}{/if}{/if}{/snippet}
  {#if drawing}
    <span class="dim" role="status">{#if told}{told}{:else if drawing.draft}{#if drawing.draft.kept}<Filled text={word('plan.draft')} at={time(new Date(drawing.draft.at).toISOString(), houseZone)} />{:else}{word('plan.draft.none')}{/if}{/if}</span>
    {#if drawing.changed}<button class="button" type="button" onclick={() => drawing?.startOver()}>{word('plan.over')}</button>{/if}
    {#if blocking.length}<a class="bad" href="#plan-problems" onclick={(e) => { e.preventDefault(); const [first] = blocking; if (first) show(first); }}>{word('plan.blocked', { n: blocking.length })}</a>{/if}
    <button class="button main" type="button" disabled={blocking.length > 0 || !drawing.changed || !placesOf(drawing.plan)} onclick={() => { drawing?.keep(); told = ''; saving = true; }}>{word('plan.save')}</button>
  {/if}
</Head>

{#if work.problem}<Refusal problem={work.problem} retry={load} />{/if}
{#if venues}
  <div class="card empty"><h2>{word('plan.where')}</h2>
    {#if venues.length}<ul class="plain">{#each venues as one (one.id)}<li><a class="button" href="/admin/plan/new?venue={one.id}" onclick={(e) => { e.preventDefault(); history.replaceState(null, '', `/admin/plan/new?venue=${one.id}`); here.query = location.search; venues = undefined; void load(); }}>{one.name}</a></li>{/each}</ul>
    {:else}<p>{word('plan.where.none')}</p>{/if}
  </div>
{:else if drawing && paper}
  <div class="editor">
    <div class="middle">
      <div class="top">
        <button class="button" type="button" disabled={!drawing.canUndo} onclick={() => drawing?.undo()}>{word('plan.undo')}<kbd>Ctrl Z</kbd></button>
        <button class="button" type="button" disabled={!drawing.canRedo} onclick={() => drawing?.redo()}>{word('plan.redo')}</button>
        <span class="either"><button type="button" aria-pressed={drawing.several} onclick={() => { if (drawing) [drawing.several, drawing.tool] = [!drawing.several, 'select']; }}>{word('plan.several')}</button></span>
        <span class="push either"><button type="button" aria-label={word('plan.farther')} onclick={() => sheet?.zoom(1 / 1.4)}>−</button><button type="button" aria-label={word('plan.nearer')} onclick={() => sheet?.zoom(1.4)}>+</button></span>
        <button class="button" type="button" onclick={() => sheet?.fit()}>{word('plan.fit')}<kbd>0</kbd></button>
      </div>
      <div class="sheet-around"><Sheet bind:this={sheet} {drawing} {paper} {picture} {names} {numbers} {sold} {snaps} /></div>
      <p class="status"><span id="plan-status" role="status">{status}</span>
        {#if drawing.chosen.size}<button class="button quiet narrow" type="button" onclick={() => panel?.scrollIntoView()}>{word('plan.chosen.edit')}</button>{/if}
        <span class="keys"><span><kbd>←</kbd><kbd>→</kbd><kbd>↑</kbd><kbd>↓</kbd> {word('plan.key.move')}</span><span><kbd>Ctrl</kbd><kbd>→</kbd> {word('plan.key.next')}</span><span><kbd>Ctrl D</kbd> {word('plan.key.copy')}</span><span><kbd>Del</kbd> {word('plan.key.remove')}</span></span></p>
    </div>
    <div class="left side-panel" role="group" aria-label={word('plan.tools')}>
      <Tools {drawing} onreveal={() => sheet?.reveal()}>
        <section>
          <h2>{word('plan.view')}</h2>
          <label class="check"><input type="checkbox" bind:checked={names} />{word('plan.view.names')}</label>
          <label class="check"><input type="checkbox" bind:checked={numbers} />{word('plan.view.numbers')}</label>
          <label class="check"><input type="checkbox" bind:checked={snaps} />{word('plan.view.snaps')}</label>
          <details>
            <summary>{word('plan.picture')}</summary>
            <div class="stack">
              <p class="dim small">{word('plan.picture.more')}</p>
              <FileField label={word('plan.picture.file')} accept="image/*" onchange={trace} error={pictureIsWrong ? word('plan.picture.wrong') : undefined} />
              {#if picture}
                {@const of = picture}
                <Field name={word('plan.width')} value={of.width} min={1} onset={(width) => lay({ ...of, width, height: (of.height * width) / of.width })} />
                <Field name={word('plan.x')} value={of.x} onset={(x) => lay({ ...of, x })} />
                <Field name={word('plan.y')} value={of.y} onset={(y) => lay({ ...of, y })} />
                <Field name={word('plan.picture.pale')} value={of.pale * 100} min={5} max={100} onset={(pale) => lay({ ...of, pale: pale / 100 })} />
                <button class="button" type="button" onclick={() => lay(undefined)}>{word('plan.picture.remove')}</button>
              {/if}
            </div>
          </details>
        </section>
      </Tools>
    </div>
    <div class="right side-panel" bind:this={panel} role="group" aria-label={word('plan.chosen.panel')}>
      <Chosen {drawing} onadd={() => drawing && sheet?.add(drawing.tool)} />
      <section id="plan-problems" aria-live="polite">
        <h2>{word('plan.check')}</h2>
        <ul class="plain checks">
          {#if !placesOf(drawing.plan)}<li class="dim">{word('plan.sections.none')}</li>{:else if !problems.length && !happens.length}<li><span class="sign ok" aria-hidden="true">✓</span>{word('plan.check.ok', { n: seatsOf(drawing.plan).length })}</li>{/if}
          {#each problems.slice(0, LISTED) as problem, i (i)}
            <li><span class="sign {stops(problem) ? 'bad' : 'warn'}" aria-hidden="true">!</span><button type="button" onclick={() => show(problem)}>{word(`plan.problem.${problem.kind}`, { n: problem.ids.length, label: problem.label ?? '' })}</button></li>
          {/each}
          {#if problems.length > LISTED}<li class="dim">{word('plan.problem.more', { n: problems.length - LISTED })}</li>{/if}
          {#if sold?.size}<li><span class="sign" aria-hidden="true">●</span>{word('plan.sold', { n: sold.size })}</li>{/if}
          {#each happens as effect (effect.kind)}<li><span class="sign {prevents(effect) ? 'bad' : 'warn'}" aria-hidden="true">!</span><span>{effectTold(effect)}</span></li>{/each}
        </ul>
      </section>
    </div>
  </div>
{:else if work.busy}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}
{#if saving && drawing && venue}<Saving plan={drawing.plan} venue={venue.id} {base} {dates} onrename={(name) => drawing?.change({ ...drawing.plan, name })} onsaved={saved} onclose={closed} />{/if}

<style>
  .dim:empty { margin-inline-end: calc(-1 * var(--s2)); }
  .editor { display: grid; grid-template-columns: minmax(0, 1fr); margin: calc(-1 * var(--gap)) calc(-1 * var(--gutter)) calc(-1 * var(--s6)); }
  .middle { background: radial-gradient(circle, var(--hair) 1px, transparent 1.5px) 0 0 / 20px 20px; display: grid; grid-template-rows: auto minmax(0, 1fr) auto; min-inline-size: 0; }
  .top { display: flex; flex-wrap: wrap; gap: var(--s2); padding: var(--s3) var(--s4); }
  .sheet-around { position: relative; min-block-size: 0; }
  .side-panel { background: var(--card); border-block-start: 1px solid var(--hair); min-inline-size: 0; }
  .side-panel :global(section) { padding: var(--s4); border-block-end: 1px solid var(--hair); }
  .side-panel :global(h2) { font-size: var(--t-m); margin-block-end: var(--s2); }
  .side-panel :global(summary) { min-block-size: var(--item); font-size: var(--t-s); }
  .status { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: center; gap: var(--s1) var(--s4); max-inline-size: none; min-block-size: 2.25rem; margin: 0; padding: var(--s1) var(--s4); background: var(--card); border-block-start: 1px solid var(--hair); font-size: var(--t-s); }
  .checks { display: grid; gap: var(--s2); }
  .checks li { display: flex; gap: var(--s2); }
  .checks button { padding: 0; border: 0; background: none; color: var(--accent); text-align: start; text-decoration: underline; text-underline-offset: 0.2em; cursor: pointer; }
  .empty ul { display: grid; gap: var(--s2); }
  /* Narrow: the drawing stays in sight while the panels below it are used. */
  @media (max-width: 61.99em) {
    .middle { position: sticky; inset-block-start: 0; z-index: 3; block-size: min(max(20rem, 54dvh), 80dvh); background-color: var(--ground); }
    .right { scroll-margin-block-start: 54dvh; }
    .status .keys { display: none; }
    .top :is(.button, .either > *) { padding-inline: 0.625rem; }
  }
  @media (min-width: 40em) and (max-width: 61.99em) and (min-height: 40em) { .middle { inset-block-start: 3.5rem; } .right { scroll-margin-block-start: calc(54dvh + 3.5rem); } }
  @media (min-width: 62em) {
    .narrow { display: none; }
    .editor { grid-template-columns: 12.25rem minmax(0, 1fr) 16.75rem; block-size: calc(100dvh - 3.5rem); }
    .middle { block-size: auto; grid-area: 1 / 2; }
    .side-panel { overflow-y: auto; border-block: 0; }
    .left { grid-area: 1 / 1; border-inline-end: 1px solid var(--hair); }
    .right { grid-area: 1 / 3; border-inline-start: 1px solid var(--hair); }
  }
</style>
