<!-- The invoices and credit notes of an order. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import InvoiceStateTag from '$admin/shared/books/InvoiceStateTag.svelte';
  import IssueInvoice from './IssueInvoice.svelte';
  import { savePdf } from './pdf';
  import { word } from 'texts:admin-orders';

  let { order, issuing = $bindable(false), onissued }: { order: Schemas['Order']; issuing?: boolean; onissued: () => void } = $props();
  const work = new Work();
  let items: Schemas['Invoice'][] | undefined = $state.raw();
  const latest = $derived(items?.findLast((one) => one.kind === 'invoice'));

  const load = () => work.do(async () => {
    items = (await given(client.GET('/api/v1/orders/{order}/invoices', { params: { path: { order: order.id } } }))).items.toSorted((a, b) => a.sequence - b.sequence);
  });
  // A payment or a write-off changes an invoice's state.
  const unpaid = $derived(order.unpaid?.amount);
  $effect(() => {
    void unpaid;
    void untrack(load);
  });
</script>

<h2 class="rule">{word('billing')}</h2>
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if items}
  <ul class="plain" data-invoices>
    {#each items as invoice (invoice.sequence)}
      {@const name = word(invoice.kind === 'invoice' ? 'billing.invoice' : 'billing.credit_note', { number: invoice.number })}
      <li><span>{name} <InvoiceStateTag {invoice} /></span><span class="num push"><Exact text={money({ amount: invoice.total, currency: invoice.currency })} /></span><button class="button quiet" type="button" aria-label="{name}, PDF" onclick={() => work.do(() => savePdf(invoice))}>PDF</button></li>
    {:else}<li class="dim">{word('billing.none')}</li>{/each}
  </ul>
  {#if may('sell') && (order.tickets.some((ticket) => ticket.state === 'valid') || order.lines?.some(({ membership, refunded }) => membership && !refunded))}<p><button class="button quiet" type="button" onclick={() => (issuing = true)}>{word(latest && !order.invoice_missing?.length ? 'billing.correct' : 'billing.issue')}</button></p>{/if}
{/if}
{#if issuing && (items || work.problem)}<IssueInvoice {order} replaces={latest} ondone={() => { issuing = false; void load(); onissued(); }} onno={() => (issuing = false)} />{/if}

<style>
  li { display: flex; align-items: center; gap: var(--s2); min-block-size: var(--line-height); border-block-end: 1px solid var(--hair); }
</style>
