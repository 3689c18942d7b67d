<!-- Finds the order that a credit is for. Orders that await money are proposed at once; a search also finds those that are expired, cancelled or paid. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { has } from '$admin/kit/fold';
  import { Query } from '$admin/kit/query.svelte';
  import { transferDue } from '$admin/shared/orders/owed';
  import State from '$admin/shared/orders/State.svelte';
  import { word as orders } from 'texts:admin-orders';
  import { nameOf } from '$admin/selling/orders/owners';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { candidates, isFoundBy, suggestionFor } from './credits';
  import { readAtLeast } from './credit-lists';
  import Suggestion from './BankCreditMatchReason.svelte';
  import { word } from 'texts:admin-bank';

  type Order = Schemas['Order'];
  let { credit, chosen = $bindable() }: { credit: Schemas['BankCredit']; chosen: Order | undefined } = $props();
  const SHOWN = 5;
  const PAUSE_MS = 250;
  const SEARCH_MIN = 3;
  /** A short search can match most of an organisation's orders, so only so many are read. */
  const SEARCHED = 500;
  const loading = new Work();
  let awaited: Order[] = $state.raw([]);
  let search = $state('');
  const searching = new Query(() => (search.trim().length < SEARCH_MIN ? undefined : search.trim()), (wanted) => Promise.all([findOrders(wanted), findInvoiced(wanted)]), { waitMs: PAUSE_MS });
  const searched = $derived(searching.value?.[0] ?? []);
  /** The order of the invoice whose number is being searched for. */
  const invoiced = $derived(searching.current?.[1] ?? []);
  const found = $derived(candidates(credit, [...invoiced, ...[...awaited, ...searched].filter((order) => isFoundBy(order, search.trim()))]));
  /** What is chosen stays in view. */
  const shown = $derived(found.filter((order, n) => n < SHOWN || order.id === chosen?.id));
  const problem = $derived(loading.problem ?? searching.problem);

  onMount(() => void loading.do(async () => {
    const paths = ['/api/v1/awaited-transfers', '/api/v1/unpaid-orders'] as const;
    const suggested = Promise.all((credit.suggestions ?? []).map(({ order }) => given(client.GET('/api/v1/orders/{order}', { params: { path: { order } } }))));
    awaited = (await Promise.all([suggested, ...paths.map((path) => every((query) => given(client.GET(path, { params: { query } }))))])).flat();
  }));
  const readOrder = (order: string): Promise<Order[]> => given(client.GET('/api/v1/orders/{order}', { params: { path: { order } } })).then((one) => [one], () => []);
  async function findOrders(buyer: string): Promise<Order[]> {
    if (/^ord_\w+$/.test(buyer)) return readOrder(buyer);
    return (await readAtLeast<Order>(SEARCHED, { limit: 100 }, (query) => given(client.GET('/api/v1/orders', { params: { query: { ...query, buyer } } })))).items;
  }
  async function findInvoiced(number: string): Promise<Order[]> {
    const sequence = Number(/\d{1,9}$/.exec(number)?.[0]);
    if (!sequence) return [];
    const invoice = await given(client.GET('/api/v1/invoices/{invoice}', { params: { path: { invoice: String(sequence) } } })).catch(() => undefined);
    return typeof invoice === 'object' && has(invoice.number, number) ? readOrder(invoice.order) : [];
  }
</script>

<label class="field"><span>{word('bank.find')}</span>
  <input type="search" autocomplete="off" maxlength="200" bind:value={search} oninput={() => (chosen = undefined)} onkeydown={(e) => e.key === 'Enter' && e.preventDefault()} /><span class="hint">{word('bank.find.hint')}</span></label>
{#if problem}<Refusal {problem} />{/if}
<div role="radiogroup" aria-label={word('bank.find.orders')} aria-busy={loading.busy || searching.isLoading}>
  {#each shown as order (order.id)}
    {@const suggestion = suggestionFor(credit, order)}
    <label class="check">
      <input type="radio" name="order" checked={order.id === chosen?.id} onchange={() => (chosen = order)} />
      <span class="who"><strong>{nameOf(order)}</strong> <State {order} /><br /><span class="small dim">{order.gift ? orders('order.gift') : (order.items[0]?.title ?? order.lines?.[0]?.name)} · <Exact text={[order.booking_reference, order.transfer?.reference].filter(Boolean).join(' · ')} /></span>{#if suggestion}<Suggestion {suggestion} />{/if}</span>
      <span class="num"><Exact text={money(transferDue(order) ?? order.total)} /></span>
    </label>
  {/each}
</div>
{#if found.length > shown.length}<p class="small dim">{word('bank.find.more', { n: found.length - shown.length })}</p>
{:else if !found.length && !loading.busy && !searching.isLoading}<p class="dim">{word(credit.doubt === 'returned' ? 'bank.find.none.returned' : 'bank.find.none')}</p>{/if}

<style>
  label.check { display: flex; padding-block: var(--s2); border-block-end: 1px solid var(--hair); }
  .who { flex: 1; min-inline-size: 0; overflow-wrap: anywhere; }
</style>
