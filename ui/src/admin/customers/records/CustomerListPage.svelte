<!-- The list of customers, with its search, filters and segments. What is looked for is in the address. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { language } from '$lib/i18n/words.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import { saveConfirmed } from '$admin/shared/session/confirmed-download';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import type { Customer } from '$admin/shared/customers/customer';
  import CustomerEditDialog from '$admin/shared/customers/CustomerEditDialog.svelte';
  import CustomerFilterFields from './CustomerFilterFields.svelte';
  import { FILTERS, type Filters, filtersOf, listAddress, queryOf } from '$admin/shared/customers/filters';
  import CustomerSegmentList from './CustomerSegmentList.svelte';
  import CustomerTable from './CustomerTable.svelte';
  import { t } from 'texts:admin+admin-customers';

  let { id: _ }: { id: string } = $props();
  const PAUSE_MS = 150;
  const [list, saving] = [new Paged<Customer>(), new Work()];
  const query = $derived(queryOf(here.query));
  const filters = $derived(filtersOf(query));
  const active = $derived(FILTERS.filter((name) => filters[name]).length);
  let typed = $state('');
  const counted = new Query(() => filters, load);
  const count = $derived(counted.current);
  let isLinking = $state(false);
  let isAdding = $state(false);
  // No segment names a fund, so only its field says what the list shows.
  let showsFilters = $state(!!filtersOf(here.query).fund);
  let timer: ReturnType<typeof setTimeout> | undefined;
  onMount(() => () => clearTimeout(timer));

  /** Loads the list, and returns how many customers match. */
  async function load(wanted: Filters, signal: AbortSignal): Promise<number | undefined> {
    clearTimeout(timer);
    // A space that was just typed between two names stays.
    if (typed.trim() !== (wanted.q ?? '')) typed = wanted.q ?? '';
    await list.load(async (page) => {
      const found = await given(client.GET('/api/v1/customers', { params: { query: { ...wanted, ...page } } }));
      isLinking = found.linking;
      return found;
    });
    // Counting reads every match, which is too much work for each letter that is typed.
    if (signal.aborted || list.problem || (list.next && wanted.q)) return undefined;
    if (!list.next) return list.items?.length;
    return (await given(client.GET('/api/v1/customer-counts', { params: { query: wanted } }))).customers;
  }

  const find = (change: Filters = {}) => go(listAddress({ ...filters, q: typed, ...change }), true);
  function findSoon(): void {
    clearTimeout(timer);
    timer = setTimeout(() => find(), PAUSE_MS);
  }
  function exportAs(format: string): void {
    const wanted = new URLSearchParams({ ...filters, format, language: language() });
    void saving.do(() => saveConfirmed(`/api/v1/customer-export?${wanted}`, `customers.${format}`));
  }
</script>

<Head title={t('nav.customers')}>
  {#if may('manage')}
    {#each ['xlsx', 'csv'] as const as format (format)}
      <button
        class="button"
        type="button"
        disabled={saving.busy || !list.items?.length}
        onclick={() => exportAs(format)}
      >
        {t(`cus.export.${format}`)}
      </button>
    {/each}
    <a class="button" href="/admin/customers/import">{t('cus.import')}</a>{/if}
  <button class="button main" type="button" onclick={() => (isAdding = true)}>{t('cus.add')}</button>
</Head>
{#if isLinking}<p class="note" role="status">{t('cus.linking')}</p>{/if}
{#if saving.problem}<Refusal problem={saving.problem} />{/if}
<div class="people">
  <CustomerSegmentList {query} />
  <div class="card">
    <div class="filters" role="search">
      <input
        class="input"
        type="search"
        autocomplete="off"
        maxlength="200"
        aria-label={t('cus.search')}
        placeholder={t('cus.search')}
        bind:value={typed}
        oninput={findSoon}
      />
      <button class="button" type="button" aria-expanded={showsFilters} onclick={() => (showsFilters = !showsFilters)}>
        {t('cus.filters')}
        {#if active}<span class="tag on">{active}</span>{/if}
      </button>
      <span class="dim count" role="status">{count === undefined ? '' : t('cus.count', { n: count })}</span>
    </div>
    {#if showsFilters}<CustomerFilterFields {filters} onchange={find} />{/if}
    {#if list.problem}
      <div class="in"><Refusal problem={list.problem} retry={counted.reload} /></div>
    {:else if !list.items}
      <div class="skeleton" aria-hidden="true"><div></div></div>
    {:else if list.items.length}
      <CustomerTable customers={list.items} showsLastDays={!!(filters.lapsing_days || filters.scheme)} />
      {#if list.next}<footer>
          <button class="button" type="button" onclick={() => list.more()}>{t('more')}</button>
        </footer>{/if}
    {:else}
      <div class="empty">
        <h2>{t(query ? 'cus.no_match' : 'cus.empty')}</h2>
        {#if active}
          <a class="button" href={listAddress({ q: typed })}>{t('cus.filters.clear')}</a>
        {:else}
          <p>{t(query ? 'cus.no_match.more' : 'cus.empty.more')}</p>
        {/if}
      </div>
    {/if}
  </div>
</div>
{#if isAdding}<CustomerEditDialog
    onsaved={({ id }) => go(`/admin/customer/${id}`)}
    onno={() => (isAdding = false)}
  />{/if}

<style>
  .people {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap);
    align-items: start;
  }
  input {
    flex: 1 1 20rem;
    min-inline-size: 0;
  }
  .count {
    min-inline-size: 7rem;
  }
  @media (min-width: 73.76em) {
    .people {
      grid-template-columns: 12.5rem minmax(0, 1fr);
    }
  }
</style>
