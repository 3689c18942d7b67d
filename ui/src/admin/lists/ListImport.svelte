<!-- Imports any kind of list from a file: its columns and values, the server's preview, and then the import. -->
<script lang="ts" generics="R extends Row, T extends Run<R>">
  import type { Snippet } from 'svelte';
  import { word as customers } from 'texts:admin-customers';
  import { word } from 'texts:admin-lists';
  import { Work } from '../../parts/work.svelte';
  import { contactLine } from '../customers/customer';
  import FileField from '../FileField.svelte';
  import DataTable from '../kit/DataTable.svelte';
  import { firstIn } from '../moving/when';
  import { word as moving } from '../moving/words';
  import Refusal from '../Refusal.svelte';
  import ColumnMenus from './ColumnMenus.svelte';
  import { columnsIn } from './columns';
  import type { Kind, Link, Row } from './kind';
  import LineNotes from './LineNotes.svelte';
  import { ACCEPTED, ListFile } from './list-file.svelte';
  import { notesOf } from './notes';
  import { rowsIn } from './read';
  import type { Run } from './run.svelte';
  import SheetFields from './SheetFields.svelte';
  import { saveTemplate } from './template';
  import Unused from './Unused.svelte';
  import ValueMenus from './ValueMenus.svelte';
  import { mappingsOf, openValues, type Value, valuesOf } from './values';

  type Props = {
    kind: Kind<R, T>;
    /** What else staff enter before the check. `has` says whether a column has a meaning. */
    options: Snippet<[rows: R[], has: (meaning: string) => boolean]>;
    /** What else the preview or the result says. */
    findings: Snippet<[T, R[]]>;
    /** Where staff go after the import. */
    next: Link;
    ondone?: () => Promise<void>;
  };
  let { kind, options, findings, next, ondone }: Props = $props();
  const SAMPLES = 3;
  const work = new Work();
  const list = new ListFile((lines, header) => columnsIn(kind, lines, header));
  const { lines, header } = $derived(list);
  const words = $derived(kind.words());
  const targets = $derived(kind.fields.target?.choices);
  let run: T | undefined = $state.raw();

  // Staff may correct these guesses, until they choose another file.
  let columns = $derived(columnsIn(kind, lines, header));
  let answers: Record<string, string> = $derived(lines && {});
  let target = $derived(targets?.length === 1 ? targets[0]?.id : undefined);
  const dateColumn = $derived(columns.find(({ meaning }) => kind.fields[meaning]?.days));
  const dates = $derived(dateColumn ? [...valuesOf(dateColumn, lines, header).keys()] : []);
  const asksFirst = $derived(
    !firstIn(dates) && dates.some((text) => (kind.fields[dateColumn?.meaning ?? '']?.days?.(text).length ?? 0) > 1),
  );
  let chosenFirst: { first?: 'day' | 'month' } = $derived(lines && {});
  const first = $derived(firstIn(dates) ?? chosenFirst.first ?? 'day');

  const has = (wanted: string) => columns.some(({ meaning }) => meaning === wanted);
  const mappings = $derived(mappingsOf(kind, { lines, header, columns, answers }));
  const asksTarget = $derived(!!targets && targets.length > 1 && !has('target'));
  const rows = $derived(rowsIn(kind, { lines, header, columns, mappings, first, target }));
  const isOpen = $derived(
    columns.some(({ asks }) => asks) ||
      openValues(mappings).length > 0 ||
      (asksTarget && !target) ||
      (asksFirst && !chosenFirst.first),
  );
  const samples = $derived(
    rows
      .filter(({ refused }) => !refused)
      .slice(0, SAMPLES)
      .map((row, at) => ({ id: String(at), row, cells: lines.find(({ line }) => line === row.line)?.cells ?? [] })),
  );

  const forget = () => (run = work.problem = undefined);
  function answer(values: Value[], answer: string): void {
    forget();
    answers = { ...answers, ...Object.fromEntries(values.map(({ key }) => [key, answer])) };
  }
  function read(reading: () => Promise<void>): void {
    forget();
    void work.do(reading);
  }
  const send = () =>
    work.do(async () => {
      await run?.send();
      if (run?.mode.preview === false) await ondone?.();
    });
  function start(event: Event, preview: boolean): void {
    event.preventDefault();
    run = kind.start(rows, { preview, households: list.households });
    void send();
  }
</script>

<svelte:window onbeforeunload={(event) => work.busy && run?.mode.preview === false && event.preventDefault()} />
<div class="stack">
  <FileField
    label={customers('cus.import.file')}
    accept={ACCEPTED}
    disabled={work.busy}
    error={list.error}
    onchange={({ currentTarget }) => read(() => list.take(currentTarget))}
  />
  {#if list.tables}
    <form onsubmit={(event) => start(event, true)} oninput={forget}>
      <fieldset class="slip stack" disabled={work.busy}>
        <legend><h2>{list.file?.name}</h2></legend>
        <SheetFields {list} onpage={(page) => read(() => list.read(page))} />
        <h3>{moving('moving.columns')}</h3>
        <ColumnMenus {kind} menu={words.menu} bind:columns />
        {#each mappings as mapping (mapping.column.at)}<ValueMenus {mapping} onanswer={answer} />{/each}
        {#if asksTarget || asksFirst}
          <div class="row">
            {#if asksTarget}
              <label class="field">
                <span>{kind.fields.target?.label()}</span>
                <select bind:value={target}>
                  <option value={undefined} disabled>{customers('cus.import.column.choose')}</option>
                  {#each targets ?? [] as { id, name } (id)}<option value={id}>{name}</option>{/each}
                </select>
              </label>
            {/if}
            {#if asksFirst}
              <label class="field">
                <span>{moving('moving.first')}</span>
                <select bind:value={() => chosenFirst.first, (first) => (chosenFirst = { first })}>
                  <option value={undefined} disabled>{customers('cus.import.column.choose')}</option>
                  <option value="day">{moving('moving.first.day')}</option>
                  <option value="month">{moving('moving.first.month')}</option>
                </select>
              </label>
            {/if}
          </div>
        {/if}
        {@render options(rows, has)}
        {#if samples.length}
          <DataTable columns={[word('lists.in_file'), word('lists.stored')]} rows={samples}>
            {#snippet row({ row, cells })}
              {@const { details, target } = row}
              <tr data-sample>
                <td class="dim">
                  {customers('cus.import.line', { line: row.line })}: {cells.filter(Boolean).join(' | ')}
                </td>
                <td>
                  <strong>{details.name}</strong>
                  {contactLine({ ...details, postal_address: details.postal_address.replaceAll('\n', ', ') })}
                  <div>
                    {[targets?.find(({ id }) => id === target)?.name, ...(kind.describe?.(row) ?? [])]
                      .filter(Boolean)
                      .join(' · ')}
                  </div>
                </td>
              </tr>
            {/snippet}
          </DataTable>
        {:else if !isOpen}<p class="note warn">{words.nothing}</p>{/if}
        {#if isOpen}<p class="note warn" data-open>{word('lists.open')}</p>{/if}
        <button class="button" class:main={!run} disabled={!rows.length || isOpen}>
          {customers('cus.import.check', { n: new Set(rows.map(({ line }) => line)).size })}
        </button>
      </fieldset>
    </form>
  {:else}
    <p>
      <button class="button quiet" type="button" onclick={() => saveTemplate(kind.template)}>
        {word('lists.template')}
      </button>
    </p>
  {/if}
  <div class="stack" aria-live="polite">
    {#if run?.isDone}
      {@const { counts, refused, mode } = run}
      {@const action = kind.action(counts.created + counts.completed, run)}
      <h2>{customers(mode.preview ? 'cus.import.preview' : 'cus.import.done')}</h2>
      <dl class="figures">
        {#each Object.entries({ ...words.outcomes, refused: customers('cus.outcome.refused') }) as [key, name] (key)}
          <div>
            <dt>{name}</dt>
            <dd data-count>{key === 'refused' ? refused.length : counts[key as keyof typeof counts]}</dd>
          </div>
        {/each}
      </dl>
      {@render findings(run, rows)}
      <LineNotes notes={notesOf(kind, run)} />
      {#if !mode.preview}<a class="button main" href={next.href}>{next.name}</a>
      {:else}
        <Unused {columns} sheets={list.otherSheets} hasConsents={kind.hasConsents} />
        {#if action}
          <button class="button main" type="button" onclick={(event) => start(event, false)}>{action}</button>
        {/if}
      {/if}
    {:else if run}
      <label class="row">
        <progress value={run.sent} max={run.rows.length}></progress>
        {word('lists.progress', { done: run.sent, all: run.rows.length })}
      </label>
    {:else if work.busy}<progress aria-label={customers('cus.import.file')}></progress>{/if}
  </div>
  {#if work.problem}<Refusal problem={work.problem} retry={send} />{/if}
</div>

<style>
  fieldset {
    min-inline-size: 0;
    overflow-wrap: anywhere;
  }
  dl,
  p {
    margin: 0;
  }
  td {
    white-space: normal;
  }
</style>
