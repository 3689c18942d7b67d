<!-- Moving in from another ticket system: a file of sold tickets, which column and which date is which, what does not fit, and at last
     the tickets. Nobody is written to before somebody says so. -->
<script lang="ts">
  import Exact from '../../parts/Exact.svelte';
  import { onMount } from 'svelte';
  import { client, given } from '../../api/client';
  import { money } from '../../i18n/format';
  import { language } from '../../i18n/words.svelte';
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import Head from '../frame/Head.svelte';
  import { IMPORTED_SHOWTIMES_MAX, IMPORTED_TICKETS_MAX } from '../limits';
  import { saveTemplate, TEMPLATES } from '../lists/template';
  import { word as lists } from 'texts:admin-lists';
  import { playing } from '../programme';
  import Refusal from '../Refusal.svelte';
  import { organization, works } from '../session.svelte';
  import { CODE_PAGES, type CodePage } from '../venues/text';
  import { type Column, COLUMNS } from './columns';
  import Findings from './Findings.svelte';
  import { moving, type Told } from './moving.svelte';
  import NewDates from './NewDates.svelte';
  import Review from './Review.svelte';
  import ShowList from './ShowList.svelte';
  import Unpriced from './Unpriced.svelte';
  import { readable } from './when';
  import { counted, word } from './words';

  let { id: _ }: { id: string } = $props();
  const TYPES = '.csv,.txt,.tsv,.xlsx,.ods,.json,text/csv,application/json';
  const SHOWN = 4;
  const path = { params: { path: { organization: organization() ?? '' } } };

  let it = $state.raw(moving());
  let over = $state(false);
  let untold = $state(0);
  /** Dates with tickets that buyers cannot see yet. */
  let drafts = $state(0);
  let asks = $state(false);
  let sent: number | undefined = $state();
  let saving = $state(false);
  const sending = new Work();
  const { work, journal, setup } = $derived(it);
  const n = (value: number) => new Intl.NumberFormat(language()).format(value);

  const count = async () => (untold = (await given(client.GET('/api/v1/organizations/{organization}/imports', path))).untold);
  onMount(() => {
    void sending.do(count);
    if (!work.busy && it.sheets.length) void work.do(() => it.resume());
    // If the session has ended, the import goes on after signing in again.
    return () => works() && it.leave();
  });

  const take = (files: FileList | null | undefined) => {
    const file = files?.[0];
    over = false;
    if (file && !work.busy) void work.do(() => it.take(file));
  };
  const drop = (event: DragEvent) => {
    event.preventDefault();
    take(event.dataTransfer?.files);
  };
  const save = () => work.do(async () => {
    saving = true;
    await it.save().finally(() => (saving = false));
    await count();
  });
  function next(): void {
    // The button stays in view while scrolling, but progress and errors appear at the top.
    scrollTo(0, 0);
    void (it.wanted.length ? work.do(() => it.create()) : save());
  }
  const ask = () => sending.do(async () => {
    drafts = (await playing()).filter(({ showtime }) => showtime.places.sold && [showtime.state, showtime.event_state].includes('draft')).length;
    asks = true;
  });
  const send = () => sending.do(async () => {
    sent = (await given(client.POST('/api/v1/organizations/{organization}/imports/tickets', path))).sent;
    asks = false;
    await count();
  });
  const told = $derived(it.trial.answer);
  let previous: Told | undefined;
  /** The last check stays until the next one arrives, so that answering a question in it keeps the focus and the scroll position. */
  const shown = $derived.by(() => (previous = told ?? (it.trial.asking ? previous : undefined)));
  const abandon = () => work.do(() => it.abandon());
  /** An earlier import was interrupted, or could not clear up. */
  const leftOver = $derived(journal.made.length > 0 && !it.created && !work.busy);
  const limit = $derived(it.tooManyShows ? word('moving.limit.dates', { max: IMPORTED_SHOWTIMES_MAX }) : it.tickets > IMPORTED_TICKETS_MAX ? word('moving.limit.tickets', { n: it.tickets, max: IMPORTED_TICKETS_MAX }) : '');
  /** Why the main button cannot be used yet. */
  const why = $derived.by(() => {
    if (leftOver) return word('moving.gap.left');
    if (limit) return word('moving.gap.limit');
    if (it.review.open) return word('moving.gap.questions', { n: it.review.open });
    if (it.open.length) return word('moving.dates.open', { n: it.open.length });
    const [gap] = setup.proposal.gaps;
    if (it.wanted.length) return gap ? word(`moving.gap.${gap}`) : '';
    if (it.trial.asking) return word('moving.checking');
    if (told?.wrong && !it.leaveOut) return word('moving.wrong', { n: told.wrong });
    if (told?.list_priced && !it.unpriced) return word('moving.gap.unpriced');
    return !it.tickets || told?.tickets === 0 ? word('moving.nothing') : '';
  });
  const isWhole = $derived(it.review.isWhole && !it.otherSheets.length && !it.ticketsLeftOut && !shown?.list_priced && it.unpriced !== 'free' && !shown?.findings.length);
  const verdict = $derived.by(() => {
    if (it.review.open || (shown?.list_priced && !it.unpriced)) return word('moving.fits.open');
    if (!shown?.tickets) return word('moving.nothing');
    return word(isWhole ? 'moving.fits' : 'moving.fits.partly');
  });
  const doing = $derived(journal.progress ? word(`moving.${journal.progress.doing}`, journal.progress) : saving ? word('moving.importing') : work.busy && !it.sheets.length ? word('moving.reading') : '');
</script>

{#snippet pickFile(main: boolean)}
  <label class="button file" class:main>{word(main ? 'moving.choose' : 'moving.other')}<input type="file" accept={TYPES} disabled={work.busy} onchange={(e) => { take(e.currentTarget.files); e.currentTarget.value = ''; }} /></label>
{/snippet}

<svelte:window ondragover={(e) => e.preventDefault()} ondrop={drop} onbeforeunload={(e) => { if (journal.progress || it.created) e.preventDefault(); }} />
<Head title={lists('lists.tickets.import')} back={{ href: '/admin/move-in', name: lists('lists.move_in') }}>
  {#if it.sheets.length && !it.refused && !it.done}
    {#if why}<span class="small dim" id="why" role="status">{why}</span>{/if}
    <button class="button main" type="button" aria-describedby={why ? 'why' : undefined} disabled={work.busy || !!why || !(it.wanted.length || told)} onclick={next}>
      {#if setup.proposal.dates.length}{word(it.tickets ? 'moving.create.check' : 'moving.create', { n: setup.proposal.dates.length })}
      {:else if it.wanted.length}{word('moving.continue')}
      {:else}{told?.tickets ? word('moving.do', { n: told.tickets }) : word('moving.do.none')}{/if}
    </button>
  {/if}
</Head>
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if it.trial.problem}<Refusal problem={it.trial.problem} retry={() => it.ask()} />{/if}
{#if doing}
  <div class="note" data-doing>
    <p class="row">
      <span id="doing" role="status">{doing}</span>
      {#if journal.progress}<progress max={journal.progress.of} value={journal.progress.done} aria-labelledby="doing"></progress>{:else}<progress aria-labelledby="doing"></progress>{/if}
      {#if journal.progress?.doing === 'creating'}<button class="button" type="button" onclick={() => journal.stop()}>{word('moving.abandon')}</button>{/if}
    </p>
  </div>
{:else if leftOver}
  <div class="note warn" role="alert" data-left>
    <p>{word('moving.left', { things: counted(journal.made) })} <Exact text={[...new Set(journal.made.map(({ name }) => name))].join(' · ')} /></p>
    <p class="row"><button class="button" type="button" onclick={abandon}>{word('moving.left.remove')}</button><button class="button" type="button" onclick={() => { journal.keep(); void work.do(() => it.resume()); }}>{word('moving.left.keep')}</button></p>
  </div>
{:else if it.created}
  <div class="note" role="status" data-created>
    {#if journal.made.length}<p><strong>{word('moving.created', { things: counted(journal.made) })}</strong> {word('moving.created.more')}</p>{/if}
    <p class="row">
      <button class="button" type="button" disabled={work.busy} onclick={abandon}>{word('moving.abandon')}</button>
      {#if journal.made.length && told && (!told.tickets || told.wrong)}<button class="button" type="button" disabled={work.busy} onclick={() => it.finish(0)}>{word('moving.created.keep')}</button>{/if}
    </p>
  </div>
{:else if journal.stayed}
  <div class="note" role="status" data-removed><p>{journal.stayed.length ? word('moving.stayed', { things: counted(journal.stayed) }) : word('moving.removed')}</p></div>
{/if}

{#if it.done}
  {@const { tickets, made } = it.done}
  <div class="card empty" data-done={tickets}>
    <h2>{tickets ? word('moving.done', { n: tickets }) : word(made.length ? 'moving.done.dates' : 'moving.nothing')}</h2>
    {#if tickets}<p>{word('moving.done.more')}</p>{/if}
    {#if made.length}<p>{word('moving.created', { things: counted(made) })} {word('moving.done.drafts')}</p>{/if}
    {#each made.filter(({ partial }) => partial) as { id, name } (id)}<p><a href="/admin/plan/{id}">{word('moving.done.plan', { name })}</a></p>{/each}
    {#each it.otherSheets as { index, name } (index)}<p>{word('moving.sheet.left', { name })} <button class="button" type="button" disabled={work.busy} onclick={() => work.do(() => it.continueWith(index))}>{word('moving.sheet.continue', { name })}</button></p>{/each}
    <p class="row">
      {#if made.length}<a class="button" href="/admin/programme">{word('moving.dates.add')}</a>{/if}
      {#if tickets}<a class="button" href="/admin/orders">{word('moving.orders')}</a>{/if}
      <button class="button" type="button" onclick={() => (it = moving())}>{word('moving.again')}</button>
    </p>
  </div>
{:else if !it.sheets.length || it.refused}
  <p class="lead">{word('moving.lead')} {word('moving.quiet')}</p>
  {#if it.refused}<div class="note bad" role="alert"><p><strong>{it.file}</strong></p><p>{word(`moving.file.${it.refused}`)}</p></div>{/if}
  <!-- svelte-ignore a11y_no_static_element_interactions -->
  <div class="card empty drop" class:over ondragenter={() => (over = true)} ondragleave={() => (over = false)}>
    <h2>{word('moving.drop')}</h2>
    <p>{word('moving.drop.more')}</p>
    {@render pickFile(true)}
    <p><button class="button quiet" type="button" onclick={() => saveTemplate(TEMPLATES.tickets)}>{lists('lists.template')}</button></p>
  </div>
{:else}
  <div class="stack" inert={work.busy}>
  {#if limit}<div class="note bad" role="alert" data-limit><p>{limit}</p></div>{/if}
  {#if !it.created}
  <section class="card" aria-labelledby="columns">
    <header>
      <h2 id="columns">{it.file}</h2>
      {#if it.sheets.length > 1}
        <label>{word('moving.sheet')} <select class="input" value={it.sheet} onchange={(e) => it.choose(Number(e.currentTarget.value))}>{#each it.sheets as { name }, i (i)}<option value={i}>{name}</option>{/each}</select></label>
      {/if}
      {#if it.page}
        <label>{word('moving.page')} <select class="input" value={it.page} onchange={(e) => it.read(e.currentTarget.value as CodePage)}>{#each Object.entries(CODE_PAGES) as [page, name] (page)}<option value={page}>{word(`moving.page.${name}`)}</option>{/each}</select></label>
      {/if}
      <span class="push">{@render pickFile(false)}</span>
    </header>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="table-scroll" tabindex="0" role="region" aria-label={word('moving.columns')}>
      <table class="list-table">
        <thead>
          <tr><th scope="col" class="n">{word('moving.line')}</th>
            {#each it.columns as column, i (i)}
              <td><select class="input" aria-label={word('moving.column.of', { name: it.names[i] || String(i + 1) })} value={column} onchange={(e) => it.map(i, e.currentTarget.value as Column | '')}>
                <option value="">{word('moving.column.none')}</option>
                {#each COLUMNS as one (one)}<option value={one}>{word(`moving.column.${one}`)}</option>{/each}
              </select></td>
            {/each}</tr>
        </thead>
        <tbody>
          {#if it.header}<tr class="names"><th scope="row" class="n">{it.header}</th>{#each it.columns as _column, i (i)}<td>{it.names[i] ?? ''}</td>{/each}</tr>{/if}
          {#each it.rows.slice(0, SHOWN) as row (row.line)}
            <tr><th scope="row" class="n">{row.line}</th>{#each it.columns as column, i (i)}<td class:out={!column}>{column === 'date' || column === 'time' ? readable(row.cells[i] ?? '') : (row.cells[i] ?? '')}</td>{/each}</tr>
          {/each}
        </tbody>
      </table>
    </div>
    <footer class="fields">
      <label class="field"><span>{word('moving.header')}</span><select value={it.header} onchange={(e) => it.headed(Number(e.currentTarget.value))}><option value={0}>{word('moving.header.none')}</option>{#each it.lines.slice(0, 20) as of (of.line)}<option value={of.line}>{of.line}: {of.cells.filter(Boolean).join(', ').slice(0, 40)}</option>{/each}</select></label>
      {#if it.first || it.shows.some(({ when }) => when.length > 1)}
        <label class="field"><span>{word('moving.first')}</span><select bind:value={it.first} onchange={() => it.ask()}><option value={undefined}>{word('moving.pick')}</option><option value="day">{word('moving.first.day')}</option><option value="month">{word('moving.first.month')}</option></select></label>
      {/if}
    </footer>
  </section>
  <Review {it} />
  {#if it.tickets && !it.columns.includes('code')}<div class="note warn"><p>{word('moving.no.code')}</p></div>{/if}

  {#if it.shows.length}<ShowList {it} />{/if}
  {#if it.wanted.length}<NewDates {setup} />{/if}
  {/if}

  {#if shown}
    <section class="card" aria-labelledby="check" aria-busy={!told} data-told={told?.tickets} data-wrong={told?.wrong}>
      <header><h2 id="check">{word('moving.check')}</h2></header>
      <div class="in stack" aria-live="polite">
        <p><strong>{word('moving.sum', { tickets: word('moving.sum.tickets', { n: shown.tickets }), orders: word('moving.sum.orders', { n: shown.orders }) })}</strong></p>
        <dl class="pairs">
          {#if shown.paid.length}<dt>{word(shown.list_priced ? 'moving.paid.list' : 'moving.paid')}</dt><dd><Exact text={shown.paid.map((sum) => money(sum)).join(' + ')} /></dd>{/if}
          {#if shown.known}<dt>{word('moving.known')}</dt><dd>{n(shown.known)}</dd>{/if}
          {#if it.ticketsLeftOut}<dt>{word('moving.dates.left')}</dt><dd>{n(it.ticketsLeftOut)}</dd>{/if}
        </dl>
        <Unpriced {it} told={shown} />
        {#if shown.wrong}
          <p class="bad"><strong>{word('moving.wrong', { n: shown.wrong })}</strong></p>
          {#if !it.hasPlace && shown.findings.some((of) => of.why === 'place')}<p>{word('moving.no.place')}</p>{/if}
          <label class="check"><input type="checkbox" bind:checked={it.leaveOut} /><span>{word('moving.leave')}</span></label>
        {:else}<p>{verdict}</p>{/if}
        <p class="dim">{word('moving.quiet')}</p>
      </div>
      {#if shown.findings.length}<Findings findings={shown.findings.map((of) => (of.why === 'quantity' ? { ...of, says: it.review.sold.find(({ line }) => line === of.line)?.quantity ?? '' } : of))} />{/if}
    </section>
  {/if}
  </div>
{/if}

{#if sent !== undefined}<div class="note good" role="status"><p>{word('moving.sent', { n: sent })}</p></div>{/if}
{#if sending.problem}<Refusal problem={sending.problem} />{/if}
{#if untold && (it.done || !it.sheets.length)}
  <section class="card later" data-untold={untold}>
    <div class="in stack"><p>{word('moving.send.more', { n: untold })}</p><button class="button" type="button" disabled={sending.busy} onclick={ask}>{word('moving.send')}</button></div>
  </section>
{/if}
{#if asks}
  <Confirm title={word('moving.send.sure', { n: untold })} does={word('moving.send')} busy={sending.busy} ready={!drafts} onyes={send} onno={() => (asks = false)}><p>{drafts ? word('moving.send.drafts', { n: drafts }) : word('moving.send.sure.more')}</p></Confirm>
{/if}

<style>
  .file { position: relative; cursor: pointer; }
  .file input { position: absolute; inset: 0; inline-size: 100%; opacity: 0; cursor: pointer; }
  .file:focus-within { outline: 2px solid var(--focus); outline-offset: 2px; }
  .drop { border: 2px dashed var(--line); }
  .drop.over { border-color: var(--accent); background: var(--accent-soft); }
  .card header h2 { min-inline-size: 0; overflow-wrap: anywhere; }
  header label:not(.file) { display: inline-flex; align-items: center; gap: var(--s2); }
  .list-table td { max-inline-size: 16rem; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .list-table select { min-inline-size: 8.5rem; max-inline-size: 100%; }
  .out { color: var(--ink-2); }
  .names td { font-weight: 650; }
  progress { flex: 1; accent-color: var(--accent); }
  .empty .row { justify-content: center; }
  .later { margin-block-start: var(--gap); }
</style>
