<!-- The prices themselves: a row for each price group, a column for each kind of ticket. Below each price stands what a buyer pays. -->
<script lang="ts">
  import { date, money } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { wallOf, momentOf } from '$admin/kit/time/wall';
  import { type Fault, fullHouse, type Group, grown, ONLY, type Sheet, type Step, totals, widened } from './sheet';
  import { word } from 'texts:admin-prices';

  /** `brush` is the price group that seats are painted with, if any; `known` are the categories of the plan; it is `seated` if it has numbered seats; `shown` is the price that is edited: 0 for the usual one, or an early one. */
  type Props = { sheet: Sheet; shown: number; brush: string; known: string[]; seated: boolean; mayPaint: boolean; faults: Fault[]; zone: string; seats: (group: Group) => number; onlit: (categories: string[]) => void };
  let { sheet = $bindable(), shown = $bindable(), brush = $bindable(), known, seated, mayPaint, faults, zone, seats, onlit }: Props = $props();

  const step = $derived(sheet.early[shown - 1]);
  const phase = $derived(step ? shown : 0);
  const number = (n: number) => new Intl.NumberFormat(language()).format(n);
  const sum = (amount: number) => money({ amount, currency: sheet.currency });
  const bad = (at: string) => faults.some((fault) => fault.at === at && !['none', 'end'].includes(fault.what));
  const columnName = (column: { id: string; name: string }) => column.name || word('prices.price');
  const put = (group: Group, column: string, text: string) => {
    const cells = [...(group.cells[column] ?? [])];
    for (let i = 0; i < phase; i++) cells[i] ??= '';
    cells[phase] = text;
    group.cells[column] = cells;
  };
  const KINDS = ['prices.type.reduced', 'prices.type.child', 'prices.type.more'] as const;
  const widen = () => {
    const names = sheet.columns.map((column) => column.name);
    const next = KINDS.map((key) => word(key)).find((name) => !names.includes(name)) ?? word('prices.type.more');
    sheet = widened(sheet, word('prices.type.full'), next);
    // A new type needs its regular price first.
    shown = 0;
  };
  const narrow = (id: string) => (sheet.columns = sheet.columns.filter((column) => column.id !== id));
  const grow = () => {
    const names = sheet.groups.map((group) => group.name);
    let n = sheet.groups.length + 1;
    while (names.includes(word('prices.group.nth', { n }))) n++;
    sheet = grown(sheet, word('prices.group.nth', { n }));
    brush = sheet.groups.at(-1)?.id ?? '';
  };
  const addEarly = () => {
    sheet.early = [...sheet.early, { until: '', tickets: '' }];
    shown = sheet.early.length;
  };
  const dropEarly = () => {
    const gone = phase;
    for (const group of sheet.groups) for (const cells of Object.values(group.cells)) cells.splice(gone, 1);
    [sheet.early, shown] = [sheet.early.filter((_, nth) => nth !== gone - 1), 0];
  };
  const untilOf = (at: string) => (at ? date(at, zone, { day: 'numeric', month: 'short', hour: 'numeric', minute: '2-digit' }) : '…');
  function nameOf({ until, tickets }: Step, nth: number): string {
    const n = Number(tickets);
    const isLater = sheet.early.slice(0, nth).some((other) => other.tickets);
    const amount = n > 0 && word(isLater ? 'prices.early.next' : 'prices.early.first', { n });
    return [amount, (until || !amount) && word('prices.until', { time: untilOf(until) })].filter(Boolean).join(' · ');
  }
</script>

<div class="phases row">
  {#if sheet.early.length}
    <span class="either" role="group" aria-label={word('prices.which')}><button type="button" aria-pressed={phase === 0} onclick={() => (shown = 0)}>{word('prices.usual')}</button>{#each sheet.early as one, nth (nth)}<button type="button" aria-pressed={phase === nth + 1} onclick={() => (shown = nth + 1)}>{nameOf(one, nth)}</button>{/each}</span>
  {/if}
  {#if sheet.early.length < 10}
    <button class="button quiet" type="button" onclick={addEarly}>{word('prices.early.add')}</button>
  {/if}
</div>
{#if step}
  <div class="phases row ends">
    <label class="field"><span>{word('prices.early.until')}</span><input type="datetime-local" id="early/{phase}/until" aria-invalid={bad(`early/${phase}/until`)} bind:value={() => wallOf(step.until, zone), (wall) => (step.until = momentOf(wall, zone))} /></label>
    <label class="field"><span>{word('prices.early.tickets')}</span><input inputmode="numeric" autocomplete="off" size="8" id="early/{phase}/tickets" aria-invalid={bad(`early/${phase}/tickets`)} bind:value={() => step.tickets, (text) => (step.tickets = text.trim())} /></label>
    <button class="button quiet stop" type="button" onclick={dropEarly}>{word('prices.early.drop')}</button>
  </div>
  <p class="small dim in">{word('prices.early.hint')}</p>
{/if}
<!-- svelte-ignore a11y_no_noninteractive_tabindex: whoever has a keyboard alone scrolls it -->
<div class="table-scroll" tabindex="0" role="group" aria-label={word('prices')}>
  <table class="list-table">
    <thead><tr><td></td><th scope="col">{word('prices.group')}</th>
      {#each sheet.columns as column, nth (column.id)}
        <th scope="col" class="n">{#if column.id === ONLY}{word('prices.price')}{:else}<span class="name"><input class="input" size={Math.min(18, Math.max(8, column.name.length))} id="column/{nth}/name" aria-label={word('prices.type.name', { nth: nth + 1 })} aria-invalid={bad(`column/${nth}/name`)} bind:value={column.name} />{#if sheet.columns.length > 1}<button class="drop" type="button" aria-label={word('prices.type.drop', { name: columnName(column) })} onclick={() => narrow(column.id)}>×</button>{/if}</span>{/if}</th>
      {/each}
      <th scope="col" class="n">{word(seated ? 'prices.seats' : 'prices.places')}</th></tr></thead>
    <tbody>
      {#each sheet.groups as group, nth (group.id)}
        <tr aria-current={brush === group.id ? 'true' : undefined} onfocusin={() => onlit(group.categories)} onfocusout={() => onlit([])} onpointerenter={() => onlit(group.categories)} onpointerleave={() => onlit([])} data-group={group.id}>
          <td class="picks">{#if mayPaint}<button class="pick" type="button" aria-pressed={brush === group.id} aria-label={word('prices.paint', { name: group.name })} title={word('prices.paint', { name: group.name })} onclick={() => (brush = brush === group.id ? '' : group.id)}><i class="swatch" data-tier={group.tint}></i></button>{#if nth < 9}<kbd aria-hidden="true">{nth + 1}</kbd>{/if}{:else}<i class="swatch" data-tier={group.tint}></i>{/if}</td>
          <th scope="row"><span class="called" data-text={group.name}><textarea class="input" rows="1" cols="1" maxlength="200" id="{group.id}/name" aria-label={word('prices.group.name')} aria-invalid={bad(`${group.id}/name`)} bind:value={() => group.name, (name) => (group.name = name.replaceAll('\n', ' '))} onkeydown={(e) => { if (e.key === 'Enter') e.preventDefault(); }}></textarea></span>{#if group.categories.join() !== group.name && known.includes(group.categories[0] ?? '')}<span class="small dim">{group.categories.join(', ')}</span>{/if}</th>
          {#each sheet.columns as column (column.id)}
            {@const at = `${group.id}/${column.id}/${phase}`}
            {@const total = totals(sheet, group, column.id, phase) ?? totals(sheet, group, column.id)}
            <td class="n"><input class="input amount" id={at} inputmode="decimal" autocomplete="off" aria-label="{group.name}, {columnName(column)}" aria-invalid={bad(at)} aria-describedby="{at}/total" placeholder={phase ? group.cells[column.id]?.[0] : undefined}
              value={group.cells[column.id]?.[phase] ?? ''} oninput={(e) => put(group, column.id, e.currentTarget.value)} />
              <span class="total" id="{at}/total" data-total={total?.alone}>{#if bad(at)}<span class="bad">{word(totals(sheet, group, column.id, phase) ? 'prices.wrong.step.short' : 'prices.wrong.amount')}</span>{:else if total}<Exact text={sum(total.alone)} />{:else}–{/if}</span></td>
          {/each}
          <td class="n">{number(seats(group))}</td>
        </tr>
      {/each}
      {#if sheet.columns[0]?.id !== ONLY}
        <tr><td></td><th scope="row">{word('prices.quota')}</th>
          {#each sheet.columns as column, nth (column.id)}<td class="n"><input class="input amount" id="column/{nth}/quota" inputmode="numeric" autocomplete="off" placeholder="–" aria-label="{word('prices.quota')}: {column.name}" aria-invalid={bad(`column/${nth}/quota`)} value={column.quota ?? ''} oninput={(e) => (column.quota = e.currentTarget.value.trim() || undefined)} /></td>{/each}<td></td></tr>
        <tr><td></td><th scope="row">{word('prices.hidden')}</th>
          {#each sheet.columns as column (column.id)}<td class="n"><input type="checkbox" aria-label="{word('prices.hidden')}: {column.name}" disabled={column.desk} checked={!!column.hidden} indeterminate={column.hidden === undefined && sheet.groups.some(({ was }) => was?.ticket_types?.some(({ id, hidden }) => hidden && id === column.id))} onchange={(e) => (column.hidden = e.currentTarget.checked)} /></td>{/each}<td></td></tr>
        <tr><td></td><th scope="row">{word('prices.desk')}</th>
          {#each sheet.columns as column (column.id)}<td class="n"><input type="checkbox" aria-label="{word('prices.desk')}: {column.name}" checked={!!column.desk} indeterminate={column.desk === undefined && sheet.groups.some(({ was }) => was?.ticket_types?.some(({ id, desk_only }) => desk_only && id === column.id))} onchange={(e) => (column.desk = e.currentTarget.checked)} /></td>{/each}<td></td></tr>
        <tr><td></td><th scope="row">{word('prices.companion')}</th>
          {#each sheet.columns as column (column.id)}<td class="n"><input type="checkbox" aria-label="{word('prices.companion')}: {column.name}" checked={!!column.companion} indeterminate={column.companion === undefined && sheet.groups.some(({ was }) => was?.ticket_types?.some(({ id, companion }) => companion && id === column.id))} onchange={(e) => (column.companion = e.currentTarget.checked)} /></td>{/each}<td></td></tr>
      {/if}
    </tbody>
    {#if !step?.tickets}<tfoot><tr><td></td><th scope="row">{word('prices.full-house')}</th>{#each sheet.columns as column (column.id)}<td class="n" data-full={column.id}><Exact text={sum(fullHouse(sheet, column.id, seats, phase))} /></td>{/each}<td class="n">{number(sheet.groups.reduce((all, group) => all + seats(group), 0))}</td></tr></tfoot>{/if}
  </table>
</div>
<p class="in row">{#if mayPaint}<button class="button quiet" type="button" disabled={sheet.groups.length >= 50} onclick={grow}>{word('prices.group.add')}</button>{/if}<button class="button quiet" type="button" disabled={sheet.columns.length >= 20} onclick={widen}>{word('prices.type.add')}</button><span class="small dim">{word('prices.total.hint')} {sheet.columns[0]?.id === ONLY ? '' : word('prices.types.hint')} {sheet.columns.some(({ companion }) => companion) ? word('prices.companion.hint') : ''}</span></p>

<style>
  .phases { padding: var(--s2) var(--s4) 0; }
  .either { flex-wrap: wrap; }
  .ends { align-items: end; }
  .ends input { inline-size: auto; }
  .in { margin: 0; padding: var(--s2) var(--s4); }
  .list-table { inline-size: 100%; }
  .list-table :is(td, th) { padding-inline: var(--s2); }
  tbody td { padding-block: var(--s2); }
  .picks { white-space: nowrap; }
  .pick { display: inline-flex; align-items: center; vertical-align: middle; min-block-size: max(1.625rem, calc(var(--control) - 0.375rem)); padding: 0 var(--s1); border: 1px solid transparent; border-radius: var(--r-control); background: none; cursor: pointer; }
  .pick:hover { background: var(--hover); border-color: var(--line); }
  .pick[aria-pressed='true'] { border-color: var(--ink); background: var(--card); }
  .swatch { display: block; inline-size: 1rem; block-size: 1rem; border-radius: 3px; }
  /* A long name wraps: an invisible copy of it gives the field its size. */
  .called { display: grid; min-inline-size: 7rem; margin-inline-start: calc(-0.625rem - 1px); font-weight: 550; }
  .called::after { content: attr(data-text) ' '; visibility: hidden; white-space: pre-wrap; border: 1px solid; }
  .called::after, textarea { grid-area: 1 / 1; padding: 0.25rem 0.625rem; font: inherit; }
  textarea { align-content: center; overflow: hidden; resize: none; }
  textarea:not(:hover, :focus, [aria-invalid='true']) { border-color: transparent; background: none; }
  th > .dim { font-weight: 400; }
  .amount { inline-size: 5.25rem; text-align: end; }
  .input[aria-invalid='true'] { border-color: var(--bad); box-shadow: 0 0 0 1px var(--bad); }
  .total { display: block; font-size: var(--t-xs); color: var(--ink-2); padding-inline-end: 0.7rem; }
  .name { display: inline-flex; align-items: center; }
  .name .input { inline-size: auto; text-align: end; font-weight: 550; }
  .drop { border: 0; background: none; color: var(--ink-2); min-inline-size: 1.5rem; min-block-size: 1.5rem; cursor: pointer; }
  .drop:hover { color: var(--bad); }
  /* On a phone, the rows keep their names while the ticket types scroll. */
  @media (width <= 40em) {
    .table-scroll { scroll-padding-inline-start: 8rem; }
    tr > :nth-child(2) { position: sticky; inset-inline-start: 0; z-index: 1; background: var(--card); }
    tr[aria-current] > :nth-child(2) { background: var(--accent-soft); }
  }
</style>
