<!-- The organization's orders: a search, and those with a transfer to come, a refund to pay out or an unpaid invoice. The tab
     and the search are in the address. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { language, say } from '$lib/i18n/words.svelte';
  import { save } from '$lib/components/download';
  import { Work } from '$lib/components/work.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import ArchiveGap from '$admin/shared/archive/ArchiveGapNotice.svelte';
  import { startOf } from '$admin/kit/time/days';
  import { sellsLines } from '$admin/catalogue/extras/read-extras';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Waiting from '$admin/kit/WaitingNotice.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import { toPayOut, transferDue } from '$admin/shared/orders/owed';
  import Table from './Table.svelte';
  import { word } from 'texts:admin-orders';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { credentials, may } from '$admin/shared/session/session.svelte';
  import { tell } from 'texts:admin';

  let { id: _ }: { id: string } = $props();
  const STATES = ['pending', 'paid', 'partly_refunded', 'refunded', 'cancelled', 'failed'] as const;
  const PAUSE_MS = 300;
  const TABS = ['all', 'transfers', 'payouts', 'unpaid', 'to_invoice'] as const;
  const PATHS = { transfers: '/api/v1/awaited-transfers', payouts: '/api/v1/payouts', unpaid: '/api/v1/unpaid-orders', to_invoice: '/api/v1/orders-to-invoice' } as const;
  const OWED = {
    all: undefined,
    to_invoice: undefined,
    transfers: { name: word('owed.unpaid'), of: (order: Schemas['Order']) => transferDue(order) ?? order.total },
    payouts: { name: word('owed.due'), of: toPayOut },
    unpaid: { name: word('owed.unpaid'), of: (order: Schemas['Order']) => order.unpaid ?? order.total },
  };
  /** What is looked for, as the address has it; days are whole days here. */
  const NOTHING = { buyer: '', state: '', showtime: '', note: '', from: '', until: '' };
  type Filters = typeof NOTHING;

  let wanted: Filters = $state({ ...NOTHING });
  let typing: ReturnType<typeof setTimeout> | undefined;
  let showsMore = $state(false);
  let asked: Filters = $state.raw(NOTHING);
  const [list, saving] = [new Paged<Schemas['Order']>(), new Work()];
  list.fillsPages = true;
  const tab = $derived(TABS.find((one) => one === new URLSearchParams(here.query).get('view')) ?? 'all');

  $effect(() => {
    const query = new URLSearchParams(here.query);
    asked = Object.fromEntries(Object.keys(NOTHING).map((name) => [name, query.get(name) ?? ''])) as Filters;
    untrack(() => {
      clearTimeout(typing);
      // A space that was just typed between two names stays.
      [wanted, list.items] = [{ ...asked, buyer: wanted.buyer.trim() === asked.buyer ? wanted.buyer : asked.buyer }, undefined];
      showsMore ||= Boolean(asked.note || asked.from || asked.until);
      if (tab === 'all') void list.load((page) => given(client.GET('/api/v1/orders', { params: { query: { ...asQuery(asked), sort: 'newest', ...page } } })));
      else void list.load((page) => given(client.GET(PATHS[tab], { params: { query: page } })));
    });
  });
  const asQuery = ({ from, until, ...others }: Filters): Record<string, string> => {
    const times = { placed_from: startOf(from), placed_until: startOf(until, 1) };
    return Object.fromEntries(Object.entries({ ...others, ...times }).filter(([, value]) => value));
  };
  function find(event: Event): void {
    event.preventDefault();
    clearTimeout(typing);
    const who = wanted.buyer.trim();
    if (/^ord_\w+$/.test(who)) return go(`/admin/order/${who}`);
    const to = new URLSearchParams(Object.entries({ ...wanted, buyer: who }).filter(([, value]) => value));
    go(`/admin/orders${to.size ? `?${to}` : ''}`, true);
  }
  function findSoon(event: Event): void {
    clearTimeout(typing);
    typing = setTimeout(() => find(event), PAUSE_MS);
  }
  $effect(() => () => clearTimeout(typing));
  /** A click anywhere on a row follows its link, unless it selected text. */
  function openRow({ target }: MouseEvent): void {
    if (!(target instanceof Element) || target.closest('a, button') || getSelection()?.toString()) return;
    target.closest('tr')?.querySelector('a')?.click();
  }
  /** All that fit, not only those that are shown, for a spreadsheet in the language of this page. */
  const hasLines = may('finance') && sellsLines().catch(() => false);
  const saveAll = (each: 'order' | 'ticket' | 'line') => saving.do(() => save(`/api/v1/orders.csv?${new URLSearchParams({ ...asQuery(asked), language: language(), each })}`, credentials(), `${each}s.csv`));
</script>

<Head title={tell('orders')}>{#if may('sell')}<a class="button" href="/admin/desk">{tell('today.sell')}</a>{/if}</Head>
<nav class="either views" aria-label={tell('orders.views')}>
  <!-- Orders to invoice are rare, so only the to-do list leads to them. -->
  {#each TABS.filter((one) => one !== 'to_invoice' || one === tab) as one (one)}<a href="/admin/orders{one === 'all' ? '' : `?view=${one}`}" aria-current={one === tab ? 'page' : undefined}>{word(`orders.tab.${one}`)}</a>{/each}
</nav>
{#if tab === 'all'}
  <form class="row search" role="search" onsubmit={find} oninput={findSoon}>
    <label class="field grow"><span>{word('orders.search')}</span><input type="search" autocomplete="off" bind:value={wanted.buyer} /></label>
    <label class="field"><span>{tell('orders.state')}</span><select bind:value={wanted.state}><option value="">{tell('orders.any')}</option>{#each STATES as one (one)}<option value={one}>{tell(`order.${one}`)}</option>{/each}</select></label>
    <button hidden>{tell('orders.find')}</button>
    <details bind:open={showsMore}>
      <summary>{tell('orders.more')}</summary>
      <div class="row more">
        <label class="field grow"><span>{tell('order.note')}</span><input type="search" autocomplete="off" maxlength="200" bind:value={wanted.note} /></label>
        <label class="field"><span>{tell('audit.from')}</span><input type="date" bind:value={wanted.from} /></label>
        <label class="field"><span>{tell('audit.until')}</span><input type="date" bind:value={wanted.until} /></label>
      </div>
    </details>
  </form>
{:else}<p class="lead">{word(`orders.tab.${tab}.more`)}</p>{/if}
{#if tab === 'all'}<ArchiveGap />{/if}
{#if list.items && list.isFilling && !list.problem}<Waiting text={tell('orders.searching')} />{/if}
{#if saving.problem}<Refusal problem={saving.problem} />{/if}
{#if list.problem}<Refusal problem={list.problem} retry={() => list.load()} />
{:else if list.items}
  {#if !list.items.length && !list.next}<p class="dim">{tab === 'all' ? tell('orders.none') : word(`orders.tab.${tab}.none`)}</p>
  {:else}
    {#if tab === 'all' && may('finance')}<p class="row"><span class="small dim">{tell('orders.newest')}</span><button class="button quiet small" type="button" disabled={saving.busy} onclick={() => saveAll('order')}>{tell('orders.table')}</button><button class="button quiet small" type="button" disabled={saving.busy} onclick={() => saveAll('ticket')}>{tell('orders.table.tickets')}</button>{#await hasLines then has}{#if has}<button class="button quiet small" type="button" disabled={saving.busy} onclick={() => saveAll('line')}>{word('orders.table.lines')}</button>{/if}{/await}</p>{/if}
    <div class="stacked" role="presentation" onclick={openRow}><Table orders={list.items} searched={asked.buyer} owed={OWED[tab]} /></div>
    {#if list.next}<p class="next"><button class="button" type="button" aria-disabled={list.isFilling} onclick={() => list.isFilling || list.more()}>{list.isFilling ? tell('orders.searching') : say('more')}</button></p>{/if}
  {/if}
{:else}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}

<style>
  .search { align-items: end; margin-block-end: var(--s2); }
  .stacked :global(tbody tr) { cursor: pointer; }
  p.row { max-inline-size: none; }
  @media (min-width: 40.01em) and (max-width: 73.75em) { .stacked :global(td:nth-child(2)) { flex: 0 0 34%; min-inline-size: 0; } }
  .next { margin-block-start: var(--s4); }
  .grow { flex: 1 1 260px; }
  details { flex-basis: 100%; }
  .more { align-items: end; }
</style>
