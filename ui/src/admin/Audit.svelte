<!-- Who did what: the audit log in words, found by who, what and when. The search is in the address. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '../api/client';
  import { type Problem, problemOf } from '../api/problem';
  import { date } from '../i18n/format';
  import { say } from '../i18n/words.svelte';
  import { save } from '../parts/download';
  import { go, here } from '../router.svelte';
  import { startOf } from './days';
  import { ACTIONS, sentence, type Deed } from './deeds';
  import Head from './frame/Head.svelte';
  import Refusal from './Refusal.svelte';
  import { credentials } from './session.svelte';
  import { tell } from './words';

  let { id: _ }: { id: string } = $props();
  const PAGE = 50;
  const FILTERS = ['of', 'actor', 'object', 'action', 'from', 'until'] as const;
  type Filters = Record<(typeof FILTERS)[number], string>;
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;

  const none: Filters = { of: '', actor: '', object: '', action: '', from: '', until: '' };
  let wanted: Filters = $state({ ...none });
  let asked: Filters = none;
  let items: Deed[] | undefined = $state.raw();
  let next: string | undefined = $state();
  let problem: Problem | undefined = $state.raw();

  $effect(() => {
    const query = new URLSearchParams(here.query);
    const filters = Object.fromEntries(FILTERS.map((name) => [name, query.get(name) ?? ''])) as Filters;
    untrack(() => {
      wanted = { ...filters };
      void load(filters);
    });
  });

  /** Days as they begin where the reader is; the last one is meant whole. */
  function asQuery({ of: _of, from, until, ...rest }: Filters): Record<string, string> {
    const query = { ...rest, from: startOf(from), until: startOf(until, 1) };
    return Object.fromEntries(Object.entries(query).filter(([, value]) => value));
  }
  const page = (filters: Filters, query: Record<string, string | number>): Promise<Schemas['Page_Deed']> => {
    const params = { params: { query } };
    return given(filters.of === 'cluster' ? client.GET('/api/v1/cluster/audit', params) : client.GET('/api/v1/audit', params));
  };
  async function load(filters: Filters, cursor?: string): Promise<void> {
    asked = filters;
    problem = undefined;
    try {
      const answer = await page(filters, { ...asQuery(filters), limit: PAGE, ...(cursor ? { cursor } : {}) });
      if (asked !== filters) return;
      // The list says of its actions only that they are texts.
      items = [...(cursor ? (items ?? []) : []), ...(answer.items as Deed[])];
      next = answer.next_cursor ?? undefined;
    } catch (error) {
      problem = problemOf(error);
    }
  }
  const find = (filters: Filters) => {
    const to = new URLSearchParams(Object.entries(filters).filter(([, value]) => value));
    go(`/admin/audit${to.size ? `?${to}` : ''}`);
  };
  async function saveAll(): Promise<void> {
    const path = asked.of === 'cluster' ? '/api/v1/cluster/audit.csv' : '/api/v1/audit.csv';
    try {
      await save(`${path}?${new URLSearchParams(asQuery(asked))}`, credentials(), 'audit.csv');
    } catch (error) {
      problem = problemOf(error);
    }
  }
</script>

<Head title={tell('audit')} />
<form class="row search" role="search" onsubmit={(event) => { event.preventDefault(); find(wanted); }}>
  <label class="field"><span>{tell('audit.of')}</span><select bind:value={wanted.of}><option value="">{tell('audit.of.house')}</option><option value="cluster">{tell('cluster')}</option></select></label>
  <label class="field grow"><span>{tell('audit.action')}</span><select bind:value={wanted.action}><option value="">{tell('orders.any')}</option>{#each ACTIONS as action (action)}<option value={action}>{sentence({ action, actor: '', actor_name: '…', name: '…', object_name: '…', object: '…', count: 2 })}</option>{/each}</select></label>
  <label class="field"><span>{tell('audit.from')}</span><input type="date" bind:value={wanted.from} /></label>
  <label class="field"><span>{tell('audit.until')}</span><input type="date" bind:value={wanted.until} /></label>
  <button class="button main">{tell('orders.find')}</button>
</form>
{#if wanted.actor || wanted.object}
  <p><button class="chip" type="button" aria-pressed="true" onclick={() => find({ ...wanted, actor: '', object: '' })}>{tell('audit.only', { what: items?.find((deed) => deed.actor === wanted.actor)?.actor_name ?? (wanted.actor || wanted.object) })} ×</button></p>
{/if}
{#if problem}<Refusal {problem} retry={() => load(asked)} />
{:else if items}
  {#if !items.length && !next}<p class="dim">{tell('audit.none')}</p>
  {:else}
    <ul class="plain deeds">
      {#each items as deed (deed.number)}
        <li data-deed={deed.action}>
          <span class="num dim">{date(deed.at, zone, { dateStyle: 'short', timeStyle: 'medium' })}</span>
          <span>{sentence(deed)}
            <span class="small dim">{[/^(ord|tkt)_/.test(deed.object) && deed.object_name, deed.address, deed.request_id && say('request', { id: deed.request_id })].filter(Boolean).join(' · ')}</span><br />
            <button class="button quiet small" type="button" onclick={() => find({ ...none, of: asked.of, actor: deed.actor })}>{tell('audit.by')}</button>
            {#if deed.object}<button class="button quiet small" type="button" onclick={() => find({ ...none, of: asked.of, object: deed.object })}>{tell('audit.same')}</button>{/if}
            {#if deed.object.startsWith('ord_')}<a class="button quiet small" href="/admin/order/{deed.object}">{tell('sale.order')}</a>{/if}
          </span>
        </li>
      {/each}
    </ul>
    <p class="row more">{#if next}<button class="button" type="button" onclick={() => load(asked, next)}>{say('more')}</button>{/if}
      <button class="button" type="button" onclick={saveAll}>{tell('audit.save')}</button></p>
  {/if}
{:else}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}

<style>
  .search { align-items: end; margin-block: var(--s4) var(--s5); }
  .grow { flex: 1 1 260px; }
  .more { margin-block-start: var(--s5); }
  .deeds li { display: grid; grid-template-columns: 200px minmax(0, 1fr); gap: var(--s2) var(--s4); padding-block: var(--s3) 0; border-block-end: 1px solid var(--hair); overflow-wrap: anywhere; }
  .deeds .button { padding-inline: 0; margin-inline-end: var(--s4); }
  @media (max-width: 640px) { .deeds li { grid-template-columns: minmax(0, 1fr); } }
</style>
