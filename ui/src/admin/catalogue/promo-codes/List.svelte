<!-- All vouchers of the house, the newest first; those that were made together are one line. The search is in the address. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { download } from '$lib/components/download';
  import { Work } from '$lib/components/work.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { isLetter } from '$admin/shared/navigation/shortcuts.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { Catalogue } from './catalogue.svelte';
  import { does, until, where } from './says';
  import Slips from './Slips.svelte';
  import { csvForExcel } from '$admin/shared/spreadsheets/table';
  import { beginOf, fits, groupsOf, STATES, stateOf, type Voucher } from './voucher';
  import { word } from 'texts:admin-vouchers';

  const PAGE = 100;
  /** Lines that are shown at first, and added each time. */
  const LINES = 100;
  /** Vouchers that are ended at a time. */
  const BESIDE = 4;

  const catalogue = new Catalogue();
  const work = new Work();
  let all: Voucher[] = $state.raw([]);
  let read = $state(false);
  let lines = $state(LINES);
  let chosen: Set<string> = $state.raw(new Set());
  let ends: Voucher[] = $state.raw([]);
  let ended = $state(0);
  let refused: string[] = $state.raw([]);
  let slips: Voucher[] = $state.raw([]);
  let table: HTMLElement | undefined = $state();

  const query = $derived(new URLSearchParams(here.query));
  const [words, wanted, made] = $derived([query.get('find') ?? '', query.get('state') ?? '', query.get('made') ?? '']);
  const now = Date.now();
  const found = $derived(all.filter((one) => fits(one, words) && (!wanted || stateOf(one, now) === wanted) && (!made || one.created_at === made)));
  const groups = $derived(made ? found.map((one) => [one]) : groupsOf(found));
  const picked = $derived(found.filter((one) => chosen.has(one.id)));

  const load = () => work.do(async () => {
    let [cursor, items]: [string | null | undefined, Voucher[]] = [undefined, []];
    do {
      const answer: Schemas['Page_Voucher'] = await given(client.GET('/api/v1/vouchers', { params: { query: { limit: PAGE, ...(cursor ? { cursor } : {}) } } }));
      items = [...items, ...answer.items];
      if (!read) all = items;
      cursor = answer.next_cursor;
    } while (cursor);
    [all, read] = [items, true];
  });
  onMount(() => {
    void load();
    void catalogue.load().catch(() => undefined);
  });

  function search(change: Record<string, string>): void {
    const to = new URLSearchParams(Object.entries({ find: words, state: wanted, made, ...change }).filter(([, value]) => value));
    [lines, chosen] = [LINES, new Set()];
    go(`/admin/vouchers${to.size ? `?${to}` : ''}`, true);
  }
  function choose(group: Voucher[], on: boolean): void {
    const next = new Set(chosen);
    for (const { id } of group) if (on) next.add(id); else next.delete(id);
    chosen = next;
  }
  const used = (group: Voucher[]) => group.reduce((sum, { uses }) => sum + uses.ordered, 0);
  const held = (group: Voucher[]) => group.reduce((sum, { uses }) => sum + uses.held, 0);
  const most = (group: Voucher[]) => (group[0]?.max_uses ?? 0) * group.length;
  const nameOf = (group: Voucher[]) => {
    if (group.length === 1) return group[0]?.code ?? '';
    const begin = beginOf(group.map((one) => one.code ?? ''));
    return word(begin ? 'vouchers.codes' : 'vouchers.codes.plain', { begin, n: group.length });
  };

  const save = (vouchers: Voucher[]) => download(new Blob([csvForExcel([
    [word('vouchers.code'), word('vouchers.does'), word('vouchers.where'), word('vouchers.until'), word('vouchers.note')],
    ...vouchers.map((one) => [one.code ?? '', does(one), where(one, catalogue.titles), until(one) ?? '', one.note ?? '']),
  ])], { type: 'text/csv' }), 'vouchers.csv');
  /** Each by itself: one that is refused stops no other. */
  const end = () => work.do(async () => {
    const left = [...ends];
    [ended, refused] = [0, []];
    await Promise.all(Array.from({ length: BESIDE }, async () => {
      for (let one = left.pop(); one; one = left.pop()) {
        const { id, code } = one;
        await given(client.DELETE('/api/v1/vouchers/{voucher}', { params: { path: { voucher: id } } })).then(() => (ended += 1), () => (refused = [...refused, code ?? '']));
      }
    }));
    [ends, chosen] = [[], new Set()];
    await load();
  });

  /** Lists have keys: up and down, X chooses, N is new. */
  function key(event: KeyboardEvent): void {
    if (!isLetter(event)) return;
    const rows = [...(table?.querySelectorAll<HTMLElement>('tbody tr') ?? [])];
    const at = rows.findIndex((row) => row.contains(document.activeElement));
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step && (at >= 0 || step > 0)) rows[Math.min(Math.max(0, at + step), rows.length - 1)]?.querySelector<HTMLElement>('a')?.focus();
    else if (event.key.toLowerCase() === 'x' && at >= 0) rows[at]?.querySelector<HTMLElement>('input')?.click();
    else if (event.key.toLowerCase() === 'n') go('/admin/vouchers/new');
    else return;
    event.preventDefault();
  }
</script>

<svelte:window onkeydown={key} />

<Head title={word('vouchers')} sub={read && all.length ? word('vouchers.sub', { n: all.filter((one) => stateOf(one, now) === 'open').length }) : ''}>
  <a class="button main" href="/admin/vouchers/new">{word('vouchers.new')}</a>
</Head>
{#if work.problem}<Refusal problem={work.problem} retry={load} />{/if}
{#if refused.length}<div class="note bad" role="alert"><p>{word('vouchers.not.ended', { codes: refused.join(', ') })}</p></div>{/if}
{#if read && !all.length}
  <div class="card empty"><h2>{word('vouchers.none')}</h2><p>{word('vouchers.none.more')}</p><a class="button" href="/admin/vouchers/new">{word('vouchers.new')}</a></div>
{:else if all.length}
  <section class="card">
    {#if picked.length}
      <div class="bulk"><strong role="status">{word('vouchers.chosen', { n: picked.length })}</strong>
        <button class="button" type="button" onclick={() => save(picked)}>{word('vouchers.file')}</button>
        <button class="button" type="button" onclick={() => (slips = picked)}>{word('vouchers.print')}</button>
        <button class="button stop" type="button" disabled={picked.every((one) => one.ended)} onclick={() => (ends = picked.filter((one) => !one.ended))}>{word('vouchers.end')}</button></div>
    {:else}
      <div class="filters" role="search">
        <input class="input" type="search" autocomplete="off" aria-label={word('vouchers.find')} placeholder={word('vouchers.find')} value={words} oninput={(e) => search({ find: e.currentTarget.value })} />
        <select class="input" aria-label={word('vouchers.state')} value={wanted} onchange={(e) => search({ state: e.currentTarget.value })}><option value="">{word('vouchers.state')}: {word('vouchers.any')}</option>{#each STATES as one (one)}<option value={one}>{word(`vouchers.is.${one}`)}</option>{/each}</select>
        {#if made}<span>{word('vouchers.together', { when: dateTime(made) })}</span>
          <button class="button" type="button" onclick={() => save(found)}>{word('vouchers.file')}</button><button class="button" type="button" onclick={() => (slips = found)}>{word('vouchers.print')}</button>
          <button class="button quiet" type="button" onclick={() => search({ made: '' })}>{word('vouchers.all')}</button>{/if}
        {#if !read && !work.problem}<span class="small dim" role="status">{word('vouchers.loading', { n: all.length })}</span>{/if}
      </div>
    {/if}
    <div class="table-scroll" tabindex="-1">
      <table class="list-table cards stacked" bind:this={table}>
        <thead><tr><th scope="col"><span class="vh">{word('vouchers.choose', { code: '' })}</span></th><th scope="col">{word('vouchers.code')}</th><th scope="col">{word('vouchers.does')}</th><th scope="col">{word('vouchers.where')}</th><th scope="col" class="n">{word('vouchers.used')}</th><th scope="col">{word('vouchers.until')}</th><th scope="col">{word('vouchers.state')}</th><th scope="col"><span class="vh">{word('vouchers.actions')}</span></th></tr></thead>
        <tbody>
          {#each groups.slice(0, lines) as group (group[0]?.id)}
            {@const one = group[0] as Voucher}
            {@const is = stateOf(one, now)}
            {@const name = nameOf(group)}
            {@const on = group.every(({ id }) => chosen.has(id))}
            <tr data-voucher={one.code} aria-selected={on}>
              <td><input type="checkbox" checked={on} aria-label={word('vouchers.choose', { code: name })} onchange={(e) => choose(group, e.currentTarget.checked)} /></td>
              <th scope="row" class="name"><a href={group.length > 1 ? `/admin/vouchers?made=${encodeURIComponent(one.created_at)}` : `/admin/vouchers/${one.id}`}><span class="code" translate="no">{name}</span></a>{#if one.note}<br /><span class="small dim">{one.note}</span>{/if}</th>
              <td class="whole">{does(one)}</td><td class="whole">{where(one, catalogue.titles)}</td>
              <td class="n" data-name={word('vouchers.used')}>{one.max_uses ? word('vouchers.used.of', { used: used(group), all: most(group) }) : used(group)}{#if held(group)}<br /><span class="small dim">{word('vouchers.held', { n: held(group) })}</span>{/if}</td>
              <td class="day" data-name={word('vouchers.until')}>{until(one) ?? word('vouchers.no.end')}</td>
              <td><span class="tag" class:ok={is === 'open'} class:warn={is === 'later'}>{word(`vouchers.is.${is}`)}</span></td>
              <td><span class="acts"><a href="/admin/vouchers/new?like={one.id}" aria-label={word('vouchers.copy.of', { code: name })}>{word('vouchers.copy')}</a>{#if !one.ended}<button type="button" aria-label={word('vouchers.end.of', { code: name })} onclick={() => (ends = group)}>{word('vouchers.end')}</button>{/if}</span></td>
            </tr>
          {:else}<tr><td colspan="8" class="whole dim">{word('vouchers.none.found')}</td></tr>{/each}
        </tbody>
      </table>
    </div>
    {#if groups.length > lines}<footer><button class="button" type="button" onclick={() => (lines += LINES)}>{word('vouchers.more')}</button></footer>{/if}
  </section>
{:else if !work.problem}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}
{#if ends.length}
  <Confirm title={word('vouchers.sure', { n: ends.length })} does={word('vouchers.end')} busy={work.busy} onyes={end} onno={() => (ends = [])}>
    <p>{word('vouchers.sure.more')}{#if used(ends)}{' '}{word('vouchers.sure.used', { n: used(ends) })}{/if}</p>
    {#if work.busy}<p role="status">{word('vouchers.ending', { done: ended, all: ends.length })}</p>{/if}
  </Confirm>
{/if}
{#if slips.length}<Slips vouchers={slips} titles={catalogue.titles} ondone={() => (slips = [])} />{/if}

<style>
  .filters input { flex: 0 1 18rem; }
  .code { font-family: ui-monospace, 'SF Mono', Consolas, 'DejaVu Sans Mono', monospace; white-space: nowrap; }
  .name { min-inline-size: 12rem; }
  .name .small { font-weight: 400; }
  .day { white-space: nowrap; }
  @media (max-width: 40em) { .name { flex: 1; min-inline-size: 0; } .code { white-space: normal; overflow-wrap: anywhere; } }
</style>
