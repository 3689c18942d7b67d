<!-- A seating plan from a file: what is in it, which column is which, how it looks, what was assumed and what is wrong, and at last
     the plan. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { download } from '$lib/components/download';
  import { Work } from '$lib/components/work.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import SeatingPlanPreview from './SeatingPlanPreview.svelte';
  import Facts from './Facts.svelte';
  import { type Finding, Importing, importing } from './importing.svelte';
  import type { Mark } from './plan-canvas';
  import Stored from './Stored.svelte';
  import { COLUMNS, type Line } from '$admin/shared/spreadsheets/table';
  import CharsetQuestion from '$admin/shared/spreadsheets/CharsetQuestion.svelte';
  import { isAboutPlan, plansOf } from './trial.svelte';
  import { word } from './words';

  let { id }: { id: string } = $props();
  const TYPES = '.csv,.txt,.tsv,.xlsx,.ods,.json,text/csv,application/json';
  /** Lines of the file that are shown to tell its columns by, and around one that something is said of. */
  const [SHOWN, AROUND] = [4, 2];
  const EXAMPLE = 'section,row,seat,category,attributes,area,capacity\nStalls,A,1,Best,wheelchair,,\nStalls,A,2,Best,,,\nStalls,B,1,Good,,,\nStalls,B,2,Good,,,\n,,,Standing,,Floor,100\n';

  let venue: Schemas['Venue'] | undefined = $state.raw();
  // svelte-ignore state_referenced_locally
  let it = $state.raw(importing(id));
  let over = $state(false);
  let chosen: Finding | undefined = $state.raw();
  let line = $state(0);
  let drawing: SeatingPlanPreview | undefined = $state();
  /** What plans of this venue are called. */
  let names: string[] = $state.raw([]);
  const work = new Work();

  onMount(() => void work.do(async () => {
    venue = await given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue: id } } }));
    names = (await plansOf(id)).map(({ name }) => name);
  }));

  const take = (files: FileList | null | undefined) => {
    const file = files?.[0];
    over = false;
    [chosen, line] = [undefined, 0];
    if (file) void work.do(() => it.take(file));
  };
  const drop = (event: DragEvent) => {
    event.preventDefault();
    take(event.dataTransfer?.files);
  };
  const wide = $derived(it.columns.map((_, i) => i));
  const around = $derived.by((): Line[] => {
    const at = it.lines.findIndex((of) => of.line >= line);
    return line && at >= 0 ? it.lines.slice(Math.max(0, at - AROUND), at + AROUND + 1) : [];
  });
  const marks = $derived.by(() => {
    const all = new Map<number, Mark>();
    for (const { seats, is } of it.findings.toReversed()) for (const seat of seats) all.set(seat, is);
    for (const seat of chosen?.seats ?? []) if (!all.has(seat)) all.set(seat, 'chosen');
    return all;
  });
  function look(finding: Finding): void {
    chosen = finding;
    line = finding.lines[0] ?? 0;
    drawing?.show(finding.seats);
  }
  /** Which line of the file a seat is from. */
  function pick(seat: number): void {
    for (const [spot, seats] of it.made?.seats ?? []) if (spot.startsWith('line ') && seats.includes(seat)) line = Number(spot.slice(5));
  }
  const why = $derived(it.missing.length ? word('venues.missing', { columns: it.missing.map((column) => word(`venues.column.${column}`)).join(', ') }) : it.trial.asking ? word('venues.checking') : '');
  const other = $derived(isAboutPlan(it.trial.problem) ? undefined : it.trial.problem);
</script>

{#snippet pickFile(main: boolean)}
  <label class="button file" class:main>{word(main ? 'venues.choose' : 'venues.other')}<input type="file" accept={TYPES} onchange={(e) => { take(e.currentTarget.files); e.currentTarget.value = ''; }} /></label>
{/snippet}
{#snippet cells(rows: Line[], at: number)}
  {#each rows as row (row.line)}
    <tr aria-current={row.line === at ? 'true' : undefined}><th scope="row" class="n">{row.line}</th>{#each wide as i (i)}<td class:out={!it.columns[i]}>{row.cells[i] ?? ''}</td>{/each}</tr>
  {/each}
{/snippet}

<svelte:window ondragover={(e) => e.preventDefault()} ondrop={drop} />
<Head title={word('venues.import')} sub={venue?.name} back={{ href: '/admin/venues', name: word('venues') }}>
  {#if it.file && !it.refused && !it.asksCharset && !it.done}
    {#if why}<span class="small dim" id="why" role="status">{why}</span>{/if}
    <button class="button main" type="button" aria-describedby={why ? 'why' : undefined} disabled={work.busy || !it.trial.answer || !it.name.trim()} onclick={() => work.do(() => it.save())}>{it.trial.answer ? word('venues.store', { n: it.trial.answer.places }) : word('venues.store.none')}</button>
  {/if}
</Head>
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if other}<Refusal problem={other} retry={() => it.ask()} />{/if}

{#if it.charset && !it.refused && !it.done}
  <CharsetQuestion choice={it.charset} disabled={work.busy} onchoose={(charset) => it.read(charset)} />
{/if}
{#if it.done}
  <Stored {...it.done} onmore={() => (it = new Importing(id))} />
{:else if !it.file || it.refused}
  {#if it.refused}<div class="note bad" role="alert"><p><strong>{it.file}</strong></p><p>{it.refused}</p></div>{/if}
  <!-- svelte-ignore a11y_no_static_element_interactions -->
  <div class="card empty drop" class:over ondragenter={() => (over = true)} ondragleave={() => (over = false)}>
    <h2>{word('venues.drop')}</h2>
    <p>{word('venues.drop.more')}</p>
    {@render pickFile(true)}
    <p><button class="button quiet" type="button" onclick={() => download(new Blob([EXAMPLE], { type: 'text/csv' }), 'seats.csv')}>{word('venues.example')}</button> <a class="button quiet" href="/admin/plan-generate/{id}">{word('venues.generate')}</a></p>
  </div>
{:else if it.asksCharset}
  <p class="row"><strong>{it.file}</strong> {@render pickFile(false)}</p>
{:else}
  <section class="card" aria-labelledby="columns">
    <header>
      <h2 id="columns">{it.file}</h2>
      {#if it.sheets.length > 1}
        <label>{word('venues.sheet')} <select class="input" value={it.sheet} onchange={(e) => it.choose(Number(e.currentTarget.value))}>{#each it.sheets as { name }, i (i)}<option value={i}>{name}</option>{/each}</select></label>
      {/if}
      <span class="push">{@render pickFile(false)}</span>
    </header>
    {#if it.json === undefined && !it.drawn}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="table-scroll" tabindex="0" role="region" aria-label={word('venues.columns')}>
        <table class="list-table">
          <thead>
            <tr>
              <th scope="col" class="n">{word('venues.line')}</th>
              {#each wide as i (i)}
                <td><select class="input" aria-label={word('venues.column.of', { name: it.names[i] || String(i + 1) })} value={it.columns[i]} onchange={(e) => it.map(i, e.currentTarget.value as (typeof COLUMNS)[number] | '')}>
                  <option value="">{word('venues.column.none')}</option>
                  {#each COLUMNS as column (column)}<option value={column}>{word(`venues.column.${column}`)}</option>{/each}
                </select></td>
              {/each}
            </tr>
          </thead>
          <tbody>
            {#if it.header}<tr class="names"><th scope="row" class="n">{it.header}</th>{#each wide as i (i)}<td>{it.names[i] ?? ''}</td>{/each}</tr>{/if}
            {@render cells(it.rows.slice(0, SHOWN), 0)}
          </tbody>
        </table>
      </div>
    {/if}
    <footer class="fields">
      {#if it.json === undefined}
        <label class="field"><span>{word('venues.plan.name')}</span><input bind:value={it.name} maxlength="200" required oninput={() => it.ask()} />{#if names.includes(it.name.trim())}<span class="hint">{word('venues.version')}</span>{/if}</label>
        {#if it.canBeDrawn}<label class="check"><input type="checkbox" checked={it.drawn} onchange={(e) => it.draw(e.currentTarget.checked)} /><span>{word('venues.is.drawn')}</span></label>{/if}
        {#if !it.drawn}<label class="field"><span>{word('venues.header')}</span><select value={it.header} onchange={(e) => it.headed(Number(e.currentTarget.value))}><option value={0}>{word('venues.header.none')}</option>{#each it.lines.slice(0, 20) as of (of.line)}<option value={of.line}>{of.line}: {of.cells.filter(Boolean).join(', ').slice(0, 40)}</option>{/each}</select></label>{/if}
        {#each ['section', 'category'] as const as column (column)}
          {#if !it.columns.includes(column)}<label class="field"><span>{word(`venues.all.${column}`)}</span><input bind:value={it.all[column]} maxlength="64" oninput={() => it.ask()} /><span class="hint">{word('venues.all.hint')}</span></label>{/if}
        {/each}
      {/if}
    </footer>
  </section>

  <div class="split">
    <div class="stack">
      {#if it.made}
        <div class="card"><SeatingPlanPreview bind:this={drawing} plan={it.made.plan} name={it.name} {marks} onpick={pick} /></div>
        {#if around.length}
          <section class="card" aria-labelledby="excerpt">
            <header><h2 id="excerpt">{word('venues.excerpt', { line: String(line) })}</h2></header>
            <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
            <div class="table-scroll" tabindex="0" role="region" aria-labelledby="excerpt"><table class="list-table"><tbody>{@render cells(around, line)}</tbody></table></div>
          </section>
        {/if}
      {:else if why}
        <div class="card empty"><h2>{why}</h2>{#if it.missing.length}<p>{word('venues.missing.more')}</p>{/if}{#if it.missing.includes('seat')}<p>{word('venues.missing.drawn')}</p>{/if}</div>
      {/if}
    </div>
    <aside class="card" aria-labelledby="check">
      <header><h2 id="check">{word('venues.check')}</h2></header>
      {#if it.trial.answer}<div class="in"><Facts plan={it.trial.answer} /></div>{/if}
      <ul class="plain todo" aria-live="polite">
        {#each it.findings as finding (finding.text)}
          <li data-finding={finding.is}>
            <span class="sign {finding.is === 'wrong' ? 'bad' : 'warn'}" aria-hidden="true">{finding.is === 'wrong' ? '×' : '!'}</span>
            <span class="says"><strong>{word(`venues.is.${finding.is}`)}</strong> {finding.text}{#if finding.seats.length || finding.lines.length}<br /><button class="button quiet" type="button" aria-pressed={chosen === finding} onclick={() => look(finding)}>{word(finding.seats.length ? 'venues.look' : 'venues.look.line')}</button>{/if}</span>
          </li>
        {:else}
          <li>{#if it.trial.answer}<span class="sign ok" aria-hidden="true">✓</span><span>{word('venues.fine')}</span>{:else}<span class="dim">{why}</span>{/if}</li>
        {/each}
      </ul>
    </aside>
  </div>
{/if}

<style>
  .file { position: relative; cursor: pointer; }
  .file input { position: absolute; inset: 0; inline-size: 100%; opacity: 0; cursor: pointer; }
  .file:focus-within { outline: 2px solid var(--focus); outline-offset: 2px; }
  .drop { border: 2px dashed var(--line); }
  .drop.over { border-color: var(--accent); background: var(--accent-soft); }
  .card header h2 { min-inline-size: 0; overflow-wrap: anywhere; }
  header label:not(.file) { display: inline-flex; align-items: center; gap: var(--s2); }
  footer .check { align-self: end; }
  .list-table td { max-inline-size: 16rem; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .list-table select { min-inline-size: 8.5rem; }
  .out { color: var(--ink-2); }
  .names td { font-weight: 650; }
  .card + .split { margin-block-start: var(--gap); }
  .todo li { align-items: start; }
  .says { min-inline-size: 0; overflow-wrap: anywhere; }
  .says .button { padding-inline: 0; }
</style>
