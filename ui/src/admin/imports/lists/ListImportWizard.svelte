<!-- Imports any kind of list from a file: its columns and values, the server's preview, and then the import. -->
<script lang="ts" generics="R extends Row, T extends Run<R>">
  import type { Snippet } from 'svelte';
  import { t } from 'texts:admin-customers+admin-lists';
  import { Work } from '$lib/components/work.svelte';
  import { contactLine } from '$admin/shared/customers/customer';
  import { firstIn } from '$admin/imports/tickets/when';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { nameOf } from './ImportColumnFields.svelte';
  import { columnsIn, lacksNames } from './columns';
  import { PEOPLE } from './read-tables';
  import ImportFileSteps from './ImportFileSteps.svelte';
  import type { Kind, Link, Row } from './list-kind';
  import ImportLineNotes from './ImportLineNotes.svelte';
  import { ListFile } from './list-file.svelte';
  import { notesOf } from './line-notes';
  import NameColumnQuestion from './NameColumnQuestion.svelte';
  import { rowsIn } from './read-rows';
  import type { Run } from './batch-import.svelte';
  import ImportSampleTable from './ImportSampleTable.svelte';
  import UnusedColumnsNotice from './UnusedColumnsNotice.svelte';
  import ImportValueFields from './ImportValueFields.svelte';
  import { mappingsOf, openValues, type Value, valuesOf } from './values';

  type Props = {
    kind: Kind<R, T>;
    /** What else staff enter before the check. `has` says whether a column has a meaning. */
    options: Snippet<[rows: R[], has: (meaning: string) => boolean]>;
    /** Whether one of those options is still to be chosen. */
    asks?: (rows: R[], has: (meaning: string) => boolean) => boolean;
    /** What else the preview or the result says. */
    findings: Snippet<[T, R[]]>;
    /** Where staff go after the import. */
    next: Link;
    ondone?: () => Promise<void>;
  };
  let { kind, options, asks, findings, next, ondone }: Props = $props();
  const work = new Work();
  const list = new ListFile(
    PEOPLE,
    () => ({ ...kind, label: words.menu }),
    (lines, header) => columnsIn(kind, lines, header),
  );
  const { lines, header, columns } = $derived(list);
  const words = $derived(kind.words());
  const targets = $derived(kind.fields.target?.choices);
  let run: T | undefined = $state.raw();
  /** Whether people of different names at one e-mail address become a household instead of one customer. */
  let households = $state(true);

  // Staff may correct these guesses, until they choose another file.
  let answers: Record<string, string> = $derived(lines && {});
  let names: 'chosen' | 'none' | undefined = $derived(lines && undefined);
  let target = $derived(targets?.length === 1 ? targets[0]?.id : undefined);
  const dateColumn = $derived(columns.find(({ meaning }) => kind.fields[meaning]?.days));
  const dates = $derived(dateColumn ? [...valuesOf(dateColumn, lines, header).keys()] : []);
  const asksFirst = $derived(
    !firstIn(dates) && dates.some((text) => (kind.fields[dateColumn?.meaning ?? '']?.days?.(text).length ?? 0) > 1),
  );
  const first = $derived(firstIn(dates) ?? list.first ?? 'day');

  const has = (wanted: string) => columns.some(({ meaning }) => meaning === wanted);
  const mappings = $derived(mappingsOf(kind, { lines, header, columns, answers }));
  const asksNames = $derived(!kind.mayLackNames && lacksNames(columns));
  const asksTarget = $derived(!!targets && targets.length > 1 && !has('target'));
  const rows = $derived(rowsIn(kind, { lines, header, columns, mappings, first, target }));
  const isOpen = $derived(
    columns.some((column) => column.asks) ||
      (asksNames && names !== 'none') ||
      asks?.(rows, has) ||
      openValues(mappings).length > 0 ||
      (asksTarget && !target) ||
      (asksFirst && !list.first),
  );
  const accepted = $derived(rows.filter(({ refused }) => !refused));
  const otherSheets = $derived(list.sheets.filter((_, at) => at !== list.sheet).map(({ name }) => name));
  const stored = (row: R) => ({
    name: row.details.name,
    contact: contactLine({ ...row.details, postal_address: row.details.postal_address.replaceAll('\n', ', ') }),
    more: [targets?.find(({ id }) => id === row.target)?.name, ...(kind.describe?.(row) ?? [])],
  });

  const forget = () => (run = work.problem = undefined);
  function answer(values: Value[], answer: string): void {
    forget();
    answers = { ...answers, ...Object.fromEntries(values.map(({ key }) => [key, answer])) };
  }
  function chooseName(at: number, meaning: string): void {
    names = 'chosen';
    list.chooseMeaning(at, meaning);
  }
  const send = () =>
    work.do(async () => {
      await run?.send();
      if (run?.mode.preview === false) await ondone?.();
    });
  function start(preview: boolean): void {
    run = kind.start(rows, { preview, households });
    void send();
  }
</script>

<svelte:window onbeforeunload={(event) => work.busy && run?.mode.preview === false && event.preventDefault()} />
<div class="stack">
  <ImportFileSteps {list} {work} template={kind.template} {asksFirst} onchange={forget} onsubmit={() => start(true)}>
    <!-- It stays after the first answer, because first and last names may have a column each. -->
    {#if names || asksNames}
      <NameColumnQuestion
        {columns}
        bind:hasNone={() => names === 'none', (hasNone) => (names = hasNone ? 'none' : undefined)}
        onchoose={chooseName}
      />
    {/if}
    {#each mappings as { column, choices, values } (column.at)}
      <ImportValueFields
        name={nameOf(column)}
        isFilter={!kind.fields[column.meaning]}
        question={kind.fields[column.meaning] ? undefined : words.filter?.(nameOf(column))}
        {choices}
        values={[...values.values()]}
        onanswer={answer}
      />
    {/each}
    {#if asksTarget}
      <div class="row">
        <label class="field">
          <span>{kind.fields.target?.label()}</span>
          <select bind:value={target}>
            <option value={undefined} disabled>{t('cus.import.column.choose')}</option>
            {#each targets ?? [] as { id, name } (id)}<option value={id}>{name}</option>{/each}
          </select>
        </label>
      </div>
    {/if}
    <label class="check">
      <input type="checkbox" bind:checked={households} />
      <span>
        {t('cus.import.households')}<br /><span class="dim">{t('cus.import.households.more')}</span>
      </span>
    </label>
    {@render options(rows, has)}
    <ImportSampleTable {lines} rows={accepted} {stored} />
    {#if isOpen}<p class="note warn" data-open>{t('lists.open')}</p>
    {:else if !accepted.length}<p class="note warn">{words.nothing}</p>{/if}
    <button class={['button', { main: !run }]} disabled={!rows.length || isOpen}>
      {t('cus.import.check', { n: new Set(rows.map(({ line }) => line)).size })}
    </button>
  </ImportFileSteps>
  <div class="stack" aria-live="polite">
    {#if run?.isDone}
      {const { counts, refused, mode } = $derived(run)}
      {const action = $derived(kind.action(counts.created + counts.completed, run))}
      <h2>{t(mode.preview ? 'cus.import.preview' : 'cus.import.done')}</h2>
      <dl class="figures">
        {#each Object.entries({ ...words.outcomes, refused: t('cus.outcome.refused') }) as [key, name] (key)}
          <div>
            <dt>{name}</dt>
            <dd data-count>{key === 'refused' ? refused.length : counts[key as keyof typeof counts]}</dd>
          </div>
        {/each}
      </dl>
      {@render findings(run, rows)}
      <ImportLineNotes notes={notesOf(kind, run)} />
      {#if !mode.preview}<a class="button main" href={next.href}>{next.name}</a>
      {:else}
        <UnusedColumnsNotice {columns} sheets={otherSheets} hasConsents={kind.hasConsents} />
        {#if action}
          <button class="button main" type="button" onclick={() => start(false)}>{action}</button>
        {/if}
      {/if}
    {:else if run}
      <label class="row">
        <progress value={run.sent} max={run.rows.length}></progress>
        {t('lists.progress', { done: run.sent, all: run.rows.length })}
      </label>
    {:else if work.busy}<progress aria-label={t('cus.import.file')}></progress>{/if}
  </div>
  {#if work.problem}<Refusal problem={work.problem} retry={send} />{/if}
</div>

<style>
  dl,
  p {
    margin: 0;
  }
</style>
