<!-- Imports a scheme's members from a file: its columns, the server's preview, and then the import. -->
<script lang="ts">
  import { client, given } from '../../../api/client';
  import { now } from '../../../api/now.svelte';
  import { say } from '../../../i18n/words.svelte';
  import { Work } from '../../../parts/work.svelte';
  import { calendarDay } from '../../books/format';
  import { contactLine } from '../../customers/customer';
  import { listAddress } from '../../customers/filters';
  import { cleaned } from '../../customers/import/cells';
  import ColumnMenus from '../../customers/import/ColumnMenus.svelte';
  import DayOrder from '../../customers/import/DayOrder.svelte';
  import LineNotes from '../../customers/import/LineNotes.svelte';
  import { ACCEPTED, ListFile } from '../../customers/import/list-file.svelte';
  import type { Reason as CustomerReason } from '../../customers/import/rows';
  import SheetFields from '../../customers/import/SheetFields.svelte';
  import Unused from '../../customers/import/Unused.svelte';
  import { word as customers } from 'texts:admin-customers';
  import FileField from '../../FileField.svelte';
  import Head from '../../frame/Head.svelte';
  import { firstIn } from '../../moving/when';
  import { word as moving } from '../../moving/words';
  import Refusal from '../../Refusal.svelte';
  import { word } from 'texts:admin-memberships';
  import { columnsIn, daysOf, FIELDS, OWN_REASONS, type Row, rowsOf } from './rows';
  import { Run } from './run.svelte';

  let { id }: { id: string } = $props();
  const SAMPLES = 3;
  const [work, naming, list] = [new Work(), new Work(), new ListFile(columnsIn)];
  const today = new Date(now()).toISOString().slice(0, 10);
  const own = $derived({
    label: word('mem.import.menu'),
    meanings: FIELDS.map((field): [string, string] => [field, word(`mem.import.${field}`)]),
  });
  let name = $state('');
  let usualDay = $state('');
  let run: Run | undefined = $state.raw();
  void naming.do(
    async () =>
      ({ name } = await given(client.GET('/api/v1/membership-schemes/{scheme}', { params: { path: { scheme: id } } }))),
  );

  // Staff may correct this guess, and the one about the order of day and month.
  let columns = $derived(columnsIn(list.lines, list.header));
  const dates = $derived.by(() => {
    const at = columns.find(({ meaning }) => meaning === 'valid_until')?.at ?? -1;
    return [...new Set(list.lines.map(({ cells }) => cleaned(cells[at] ?? '')))];
  });
  let first = $derived(firstIn(dates) ?? 'day');
  const asksFirst = $derived(!firstIn(dates) && dates.some((text) => daysOf(text).length > 1));
  const rows = $derived(rowsOf(list.lines, { header: list.header, columns, first, usualDay }));
  const samples = $derived(rows.filter(({ refused }) => !refused).slice(0, SAMPLES));

  function noteOf({ line, member: { details, number = '' }, refused }: Row) {
    const about = [details.name, number, contactLine(details)];
    if (!refused) return { line, text: customers('cus.import.joined'), about };
    const ofMember = OWN_REASONS.find((reason) => reason === refused);
    const text = ofMember ? word(`mem.refused.${ofMember}`) : customers(`cus.refused.${refused as CustomerReason}`);
    return { line, text, about };
  }
  function read(reading: () => Promise<void>): void {
    run = undefined;
    void work.do(reading);
  }
  const send = () => work.do(async () => run?.send());
  function start(event: Event, preview: boolean): void {
    event.preventDefault();
    run = new Run(id, rows, preview, list.households);
    void send();
  }
</script>

<svelte:window onbeforeunload={(event) => work.busy && run?.preview === false && event.preventDefault()} />
<Head title={word('mem.import')} sub={name} back={{ href: '/admin/memberships', name: word('mem.memberships') }} />
<p class="lead">{word('mem.import.lead')}</p>
<div class="stack">
  {#if naming.problem}<Refusal problem={naming.problem} />{/if}
  <FileField
    label={customers('cus.import.file')}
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
        <ColumnMenus bind:columns {own} />
        <div class="row">
          {#if asksFirst}<DayOrder bind:first />{/if}
          <label class="field">
            <span>{word('mem.import.usual_day')} <span class="dim">{say('optional')}</span></span>
            <input type="date" min="1900-01-01" max="9999-12-31" bind:value={usualDay} />
          </label>
        </div>
        <h3>{word(samples.length ? 'mem.import.samples' : 'mem.import.nothing')}</h3>
        <ul class="plain">
          {#each samples as { line, member: { details, number, valid_until } } (line)}
            <li>
              <strong>{details.name}</strong>
              {[number, word('mem.card.until', { day: calendarDay(valid_until) }), contactLine(details)]
                .filter(Boolean)
                .join(' · ')}
            </li>
          {/each}
        </ul>
        <button class="button" class:main={!run} disabled={!rows.length}>
          {customers('cus.import.check', { n: rows.length })}
        </button>
      </fieldset>
    </form>
  {/if}
  <div class="stack" aria-live="polite">
    {#if run?.isDone}
      {@const { counts, refused, preview } = run}
      {@const lapsed = run.rows.filter(({ member }) => member.valid_until < today).length}
      <h2>{customers(preview ? 'cus.import.preview' : 'cus.import.done')}</h2>
      <dl class="figures">
        {#each ['created', 'completed', 'unchanged', 'refused'] as const as outcome (outcome)}
          <div>
            <dt>{outcome === 'refused' ? customers('cus.outcome.refused') : word(`mem.outcome.${outcome}`)}</dt>
            <dd data-count>{outcome === 'refused' ? refused.length : counts[outcome]}</dd>
          </div>
        {/each}
      </dl>
      {#if lapsed}<p class="note warn">{word('mem.import.lapsed', { n: lapsed })}</p>{/if}
      <LineNotes notes={[...refused, ...run.joined].map(noteOf)} />
      {#if !preview}<a class="button main" href={listAddress({ scheme: id })}>{word('mem.import.show')}</a>
      {:else}
        <Unused {columns} sheets={list.otherSheets} />
        {#if counts.created + counts.completed}
          <button class="button main" type="button" onclick={(event) => start(event, false)}>
            {word('mem.import.do', { n: counts.created + counts.completed })}
          </button>
        {/if}
      {/if}
    {:else if run}
      <label class="row">
        <progress value={run.sent} max={run.rows.length}></progress>
        {customers('cus.import.progress', { done: run.sent, all: run.rows.length })}
      </label>
    {/if}
  </div>
  {#if work.problem}<Refusal problem={work.problem} retry={send} />{/if}
</div>

<style>
  fieldset {
    overflow-wrap: anywhere;
  }
  dl {
    margin: 0;
  }
</style>
