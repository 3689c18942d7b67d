<!-- Imports customers from a file: its columns, the server's preview, and then the import. -->
<script lang="ts">
  import { Work } from '../../../parts/work.svelte';
  import FileField from '../../FileField.svelte';
  import Head from '../../frame/Head.svelte';
  import { word as moving } from '../../moving/words';
  import Refusal from '../../Refusal.svelte';
  import { tell } from 'texts:admin';
  import { contactLine } from '../customer';
  import { word } from 'texts:admin-customers';
  import { columnsIn } from './columns';
  import ColumnMenus from './ColumnMenus.svelte';
  import ConsentCounts from './ConsentCounts.svelte';
  import { ACCEPTED, ListFile } from './list-file.svelte';
  import Outcome from './Outcome.svelte';
  import { needsWording, rowsOf } from './rows';
  import { Run } from './run.svelte';
  import SheetFields from './SheetFields.svelte';
  import Unused from './Unused.svelte';
  import WithheldConsents from './WithheldConsents.svelte';

  let { id: _ }: { id: string } = $props();
  const SAMPLES = 3;
  const work = new Work();
  const list = new ListFile(columnsIn);
  let wording = $state('');
  let run: Run | undefined = $state.raw();

  // Staff may correct this guess.
  let columns = $derived(columnsIn(list.lines, list.header));
  const rows = $derived(rowsOf(list.lines, list.header, columns));

  function read(reading: () => Promise<void>): void {
    run = undefined;
    void work.do(reading);
  }
  const send = () => work.do(async () => run?.send());
  function start(event: Event, preview: boolean): void {
    event.preventDefault();
    run = new Run(rows, wording.trim(), preview, list.households);
    void send();
  }
</script>

<svelte:window onbeforeunload={(event) => work.busy && run?.preview === false && event.preventDefault()} />
<Head title={word('cus.import')} back={{ href: '/admin/customers', name: tell('nav.customers') }} />
<p class="lead">{word('cus.import.lead')}</p>
<div class="stack">
  <FileField
    label={word('cus.import.file')}
    accept={ACCEPTED}
    disabled={work.busy}
    error={list.error}
    onchange={({ currentTarget }) => read(() => list.take(currentTarget))}
  />
  {#if list.tables}
    <form onsubmit={(event) => start(event, true)} oninput={() => (run = work.problem = undefined)}>
      <fieldset class="slip stack" disabled={work.busy}>
        <legend><h2>{list.file?.name}</h2></legend>
        <SheetFields {list} onpage={(page) => read(() => list.read(page))} />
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
          <Unused {columns} sheets={list.otherSheets} />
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
