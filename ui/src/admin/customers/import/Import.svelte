<!-- Imports customers from a file: its columns, the server's preview, and then the import. -->
<script lang="ts">
  import { language } from '../../../i18n/words.svelte';
  import { Work } from '../../../parts/work.svelte';
  import FileField from '../../FileField.svelte';
  import Head from '../../frame/Head.svelte';
  import { word as moving } from '../../moving/words';
  import Refusal from '../../Refusal.svelte';
  import { NotASheet, type Sheet } from '../../venues/sheets';
  import { CODE_PAGES, type CodePage } from '../../venues/text';
  import { tell } from '../../words';
  import { contactLine } from '../customer';
  import { word } from '../words';
  import { columnsIn, headingLine } from './columns';
  import ColumnMenus from './ColumnMenus.svelte';
  import ConsentCounts from './ConsentCounts.svelte';
  import { type Tables, tablesOf } from './file';
  import Outcome from './Outcome.svelte';
  import { needsWording, rowsOf } from './rows';
  import { Run } from './run.svelte';
  import Unused from './Unused.svelte';
  import WithheldConsents from './WithheldConsents.svelte';

  let { id: _ }: { id: string } = $props();
  const SAMPLES = 3;
  const work = new Work();
  let file: File | undefined = $state.raw();
  let tables: Tables | undefined = $state.raw();
  let error = $state('');
  let sheet = $state(0);
  let wording = $state('');
  let run: Run | undefined = $state.raw();

  const lines = $derived(tables?.sheets[sheet]?.lines ?? []);
  // Staff may correct these two guesses.
  let header = $derived(headingLine(lines));
  let columns = $derived(columnsIn(lines, header));
  const rows = $derived(rowsOf(lines, header, columns));
  const otherSheets = $derived(tables?.sheets.filter((_, at) => at !== sheet).map(({ name }) => name) ?? []);
  const knownColumns = ({ lines }: Sheet) =>
    columnsIn(lines, headingLine(lines)).filter(({ meaning }) => meaning).length;

  const read = (page?: CodePage) =>
    work.do(async () => {
      [run, error] = [undefined, ''];
      try {
        tables = file && (await tablesOf(file, language(), page));
        const known = tables && tables.sheets.length > 1 ? tables.sheets.map(knownColumns) : [0];
        sheet = known.indexOf(Math.max(...known));
      } catch (thrown) {
        tables = undefined;
        error =
          thrown instanceof NotASheet && thrown.why !== 'other'
            ? moving(`moving.file.${thrown.why}`)
            : word('cus.import.unreadable');
      }
    });
  function take({ currentTarget: field }: { currentTarget: HTMLInputElement }): void {
    file = field.files?.[0];
    // The same file can then be chosen again, once it has been corrected.
    field.value = '';
    void read();
  }
  const send = () => work.do(async () => run?.send());
  function start(event: Event, preview: boolean): void {
    event.preventDefault();
    run = new Run(rows, wording.trim(), preview);
    void send();
  }
</script>

<svelte:window onbeforeunload={(event) => work.busy && run?.preview === false && event.preventDefault()} />
<Head title={word('cus.import')} back={{ href: '/admin/customers', name: tell('nav.customers') }} />
<p class="lead">{word('cus.import.lead')}</p>
<div class="stack">
  <FileField
    label={word('cus.import.file')}
    accept=".csv,.tsv,.txt,.xlsx,.ods"
    disabled={work.busy}
    {error}
    onchange={take}
  />
  {#if tables}
    <form onsubmit={(event) => start(event, true)} oninput={() => (run = work.problem = undefined)}>
      <fieldset class="slip stack" disabled={work.busy}>
        <legend><h2>{file?.name}</h2></legend>
        <div class="row">
          {#if tables.sheets.length > 1}
            <label class="field">
              <span>{moving('moving.sheet')}</span>
              <select bind:value={sheet}>
                {#each tables.sheets as { name }, at (at)}<option value={at}>{name}</option>{/each}
              </select>
            </label>
          {/if}
          {#if tables.page}
            <label class="field">
              <span>{moving('moving.page')}</span>
              <select value={tables.page} onchange={(event) => read(event.currentTarget.value as CodePage)}>
                {#each Object.entries(CODE_PAGES) as [page, name] (page)}<option value={page}>
                    {moving(`moving.page.${name}`)}
                  </option>{/each}
              </select>
            </label>
          {/if}
          <label class="field">
            <span>{word('cus.import.header')}</span><input type="number" required min="0" bind:value={header} />
          </label>
        </div>
        <h3>{moving('moving.columns')}</h3>
        <ColumnMenus bind:columns />
        <h3>{word(rows.length ? 'cus.import.samples' : 'cus.import.nothing')}</h3>
        <ul class="plain">
          {#each rows.slice(0, SAMPLES) as { line, details } (line)}<li>
              <strong>{details.name}</strong>
              {contactLine(details)}
            </li>{/each}
        </ul>
        {#if rows.some(needsWording)}
          <label class="field">
            <span>{word('cus.import.wording')}</span><input
              required
              pattern=".*\S.*"
              maxlength="1000"
              bind:value={wording}
            />
          </label>
        {/if}
        <button class="button" class:main={!run} disabled={!rows.length}>
          {word('cus.import.check', { n: rows.length })}
        </button>
      </fieldset>
    </form>
  {/if}
  <div class="stack" aria-live="polite">
    {#if run?.isDone}
      {@const n = run.counts.created + run.counts.completed}
      <Outcome {run}>
        {#if run.preview}
          <ConsentCounts counts={run.consents} />
          <WithheldConsents {rows} />
          <Unused {columns} sheets={otherSheets} />
        {/if}
      </Outcome>
      {#if !run.preview}
        <a class="button main" href="/admin/customers">{word('cus.segment.all')}</a>
      {:else if n || run.hasLeftOutRefusals}
        <button class="button main" type="button" onclick={(event) => start(event, false)}>
          {n ? word('cus.import.do', { n }) : word('cus.import.do.refusals')}
        </button>
      {/if}
    {:else if run}
      <label class="row">
        <progress value={run.sent} max={run.rows.length}></progress>{word('cus.import.progress', {
          done: run.sent,
          all: run.rows.length,
        })}
      </label>
    {/if}
  </div>
  {#if work.problem}<Refusal problem={work.problem} retry={send} />{/if}
</div>

<style>
  fieldset {
    overflow-wrap: anywhere;
  }
</style>
