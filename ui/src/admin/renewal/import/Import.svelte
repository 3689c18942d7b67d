<!-- Imports subscribers with their seats from a file: its columns, the server's preview, and then the import. -->
<script lang="ts">
  import { now } from '../../../api/now.svelte';
  import { dayKey } from '../../../i18n/format';
  import { Work } from '../../../parts/work.svelte';
  import { contactLine } from '../../customers/customer';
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
  import type { Subscription } from '../../subscriptions/subscription';
  import Tabs from '../../subscriptions/Tabs.svelte';
  import { tell as staff } from 'texts:admin';
  import type { LiveRenewal } from '../live.svelte';
  import { type Renewal, renewalLink } from '../renewal';
  import Unusual from '../Unusual.svelte';
  import { word } from 'texts:admin-renewal';
  import { columnsIn, FIELDS, type Row, rowsOf, SEAT_REASONS, sinceOf } from './rows';
  import { Run } from './run.svelte';
  import { rowsIn } from './seats';

  let { live, subscription, renewal }: { live: LiveRenewal; subscription: Subscription; renewal: Renewal } = $props();
  const SAMPLES = 3;
  const work = new Work();
  const list = new ListFile(columnsIn);
  const today = $derived(dayKey(new Date(now()).toISOString(), live.zone));
  const own = $derived({
    label: word('renew.import.menu'),
    meanings: FIELDS.map((field): [string, string] => [
      field,
      field === 'since' ? word('renew.since') : moving(`moving.column.${field}`),
    ]),
  });
  let run: Run | undefined = $state.raw();

  // Staff may correct this guess, and the one about the order of day and month.
  let columns = $derived(columnsIn(list.lines, list.header));
  const dates = $derived.by(() => {
    const at = columns.find(({ meaning }) => meaning === 'since')?.at ?? -1;
    return [...new Set(list.lines.map(({ cells }) => cleaned(cells[at] ?? '')))];
  });
  let first = $derived(firstIn(dates) ?? 'day');
  const asksFirst = $derived(!firstIn(dates) && dates.some((text) => sinceOf(text, today).length > 1));
  const plan = $derived(live.house ? rowsIn(live.house) : []);
  const rows = $derived(rowsOf(list.lines, { header: list.header, columns, plan, today, first }));
  const samples = $derived(rows.filter(({ refused }) => !refused).slice(0, SAMPLES));

  function noteOf({ line, name, text, refused }: Row) {
    if (!refused) return { line, text: customers('cus.import.joined'), about: [name, text] };
    const ofSeat = SEAT_REASONS.find((reason) => reason === refused);
    const why = ofSeat ? word(`renew.refused.${ofSeat}`) : customers(`cus.refused.${refused as CustomerReason}`);
    return { line, text: why, about: [name, text] };
  }
  function read(reading: () => Promise<void>): void {
    run = undefined;
    void work.do(reading);
  }
  const send = () =>
    work.do(async () => {
      await run?.send();
      if (!run?.preview) await live.reload();
    });
  function start(event: Event, preview: boolean): void {
    event.preventDefault();
    run = new Run(live.id, rows, preview, list.households);
    void send();
  }
</script>

<svelte:window onbeforeunload={(event) => work.busy && run?.preview === false && event.preventDefault()} />
<Head title={subscription.name} back={{ href: '/admin/subscriptions', name: staff('nav.packages') }} />
<Tabs id={live.id} current="import" />
<p class="lead">{word('renew.import.lead')}</p>
<div class="stack">
  {#if renewal.phase !== 'preparing'}<p class="note warn">{word('renew.invited_at_once')}</p>{/if}
  {#if renewal.continuing}<p class="note warn">{word('renew.import.continuing')}</p>{/if}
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
        {#if asksFirst}
          <div class="row">
            <DayOrder bind:first />
          </div>
        {/if}
        <h3>{word(samples.length ? 'renew.import.samples' : 'renew.import.nothing')}</h3>
        <ul class="plain">
          {#each samples as { name, text, subscriber }, at (at)}<li>
              <strong>{text}: {name}</strong>
              {subscriber && contactLine(subscriber.details)}
            </li>{/each}
        </ul>
        <button class="button" class:main={!run} disabled={!rows.length}>
          {customers('cus.import.check', { n: new Set(rows.map(({ line }) => line)).size })}
        </button>
      </fieldset>
    </form>
  {/if}
  <div class="stack" aria-live="polite">
    {#if run?.isDone}
      {@const { counts, refused, preview, outcome } = run}
      <h2>{customers(preview ? 'cus.import.preview' : 'cus.import.done')}</h2>
      <dl class="figures">
        {#each [['created', counts.created], ['unchanged', counts.unchanged], ['refused', refused.length]] as const as [kind, n] (kind)}
          <div>
            <dt>{word(`renew.import.${kind}`)}</dt>
            <dd data-count>{n}</dd>
          </div>
        {/each}
      </dl>
      <LineNotes notes={[...refused, ...run.joined].map(noteOf)} />
      {#if outcome}<Unusual rights={outcome.exceptions} />{/if}
      {#if !preview}
        <a class="button main" href={renewalLink(live.id)}>{word('renew.go')}</a>
      {:else}
        <Unused {columns} sheets={[]} />
        {#if list.otherSheets.length}<p class="note">
            {word('renew.import.sheets', { names: list.otherSheets.join(' · ') })}
          </p>{/if}
        {#if counts.created}
          <button class="button main" type="button" onclick={(event) => start(event, false)}>
            {word('renew.import.do', { n: counts.created })}
          </button>
        {/if}
      {/if}
    {:else if run}
      <label class="row">
        <progress value={run.sent} max={run.rows.length}></progress>{word('renew.import.progress', {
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
  dl {
    margin: 0;
  }
</style>
