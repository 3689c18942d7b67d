<!-- The audit log. Its filters are in the address. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { t } from 'texts:admin+admin-audit';
  import { save } from '$lib/components/download';
  import { Work } from '$lib/components/work.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import { startOf } from '$admin/kit/time/days';
  import { actorOf, type Deed } from './entry-text';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import DataTable from '$admin/kit/DataTable.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { credentials, may, operates } from '$admin/shared/session/session.svelte';
  import { actionsOf, GROUPS } from './groups';
  import AuditEntryRow from './AuditEntryRow.svelte';

  let { id: _ }: { id: string } = $props();
  const NONE = { of: '', group: '', action: '', actor: '', object: '', from: '', until: '' };
  type Filters = typeof NONE;
  const list = new Paged<Deed>();
  const saving = new Work();

  const filled = (all: Record<string, string>) => Object.fromEntries(Object.entries(all).filter(([, value]) => value));
  const filters: Filters = $derived({ ...NONE, ...Object.fromEntries(new URLSearchParams(here.query)) });
  const path = $derived(
    operates() && (filters.of === 'cluster' || !may('own')) ? '/api/v1/cluster/audit' : '/api/v1/audit',
  );
  const query = $derived.by(() => {
    const { group, action, actor, object, from, until } = filters;
    return filled({ action: actionsOf(group) || action, actor, object, from: startOf(from), until: startOf(until, 1) });
  });

  $effect(() => {
    const asked = { path, query } as const;
    untrack(
      () =>
        void list.load(async (page) => {
          const answer = await given(client.GET(asked.path, { params: { query: { ...asked.query, ...page } } }));
          // The page's schema types actions as plain strings.
          return { ...answer, items: answer.items as Deed[] };
        }),
    );
  });

  function filter(change: Partial<Filters>): void {
    const search = String(new URLSearchParams(filled({ ...filters, ...change })));
    go(`/admin/audit${search && `?${search}`}`);
  }
  const download = () => saving.do(() => save(`${path}.csv?${new URLSearchParams(query)}`, credentials(), 'audit.csv'));
</script>

<Head title={t('audit')}>
  <button class="button" type="button" disabled={saving.busy} onclick={download}>{t('audit.save')}</button>
</Head>
{#if saving.problem}<Refusal problem={saving.problem} />{/if}
<div class="above" role="search">
  {#if operates() && may('own')}
    <label class="field">
      <span>{t('audit.of')}</span>
      <select value={filters.of} onchange={(event) => filter({ of: event.currentTarget.value })}>
        <option value="">{t('audit.of.house')}</option>
        <option value="cluster">{t('cluster')}</option>
      </select>
    </label>
  {/if}
  <label class="field">
    <span>{t('audit.action')}</span>
    <select value={filters.group} onchange={(event) => filter({ group: event.currentTarget.value, action: '' })}>
      <option value="">{t('audit.group.all')}</option>
      {#each GROUPS as group (group)}<option value={group}>{t(`audit.group.${group}`)}</option>{/each}
    </select>
  </label>
  {#each ['from', 'until'] as const as end (end)}
    <label class="field">
      <span>{t(`audit.${end}`)}</span>
      <input
        type="date"
        min="2000-01-01"
        max="9999-12-31"
        value={filters[end]}
        onchange={({ currentTarget: input }) => input.validity.valid && filter({ [end]: input.value })}
      />
    </label>
  {/each}
  {#if filters.actor || filters.object || filters.action}
    {const first = $derived(list.items?.find(({ actor }) => actor === filters.actor))}
    <button class="button" type="button" onclick={() => filter({ actor: '', object: '', action: '' })}>
      {first ? t('audit.only', { what: actorOf(first) }) : t('audit.only.related')} ×
    </button>
  {/if}
</div>
{#if list.problem}
  <Refusal problem={list.problem} retry={() => list.load()} />
{:else if !list.items}
  <div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
{:else if !list.items.length && !list.next}
  <div class="card empty"><p>{t('audit.none')}</p></div>
{:else}
  <div class="card">
    <DataTable
      class="cards stacked"
      columns={[
        t('audit.when'),
        t('audit.happened'),
        t('audit.changes'),
        { name: t('audit.address'), class: 'wide-only' },
        '',
      ]}
      rows={list.items}
      key={(deed) => deed.hash}
    >
      {#snippet row(deed)}
        <AuditEntryRow {deed} onfilter={(only: Partial<Filters>) => filter({ ...NONE, of: filters.of, ...only })} />
      {/snippet}
    </DataTable>
    {#if list.next}<footer>
        <button class="button" type="button" onclick={() => list.more()}>{t('more')}</button>
      </footer>{/if}
  </div>
{/if}
