<!-- Invoices and credit notes, the newest first, each with its PDF and XML. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { save } from '$lib/components/download';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { amountIn } from '$admin/kit/money/format';
  import { shared } from '$admin/kit/money/words';
  import { dateOnly } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { credentials, may } from '$admin/shared/session/session.svelte';
  import InvoiceStateTag from '$admin/shared/books/InvoiceStateTag.svelte';
  import InvoiceFilterForm from './InvoiceFilterForm.svelte';
  import { word } from 'texts:admin-invoices';

  const filter = $derived.by(() => {
    const query = new URLSearchParams(here.query);
    return { q: query.get('q') || undefined, state: (query.get('state') || undefined) as Schemas['InvoiceState'] | undefined };
  });
  const list = new Paged<Schemas['Invoice']>();
  const work = new Work();
  let needsSeller = $state(false);

  $effect(() => {
    const wanted = filter;
    void untrack(() => list.load((page) => given(client.GET('/api/v1/invoices', { params: { query: { ...page, ...wanted } } }))));
  });
  onMount(() => {
    void work.do(async () => {
      const { seller } = await given(client.GET('/api/v1/invoice-settings'));
      needsSeller = !seller.name || !seller.address || !seller.tax_id;
    });
  });
  const download = ({ sequence, number }: Schemas['Invoice'], format: 'pdf' | 'xml') =>
    work.do(() => save(`/api/v1/invoices/${sequence}`, { ...credentials(), accept: `application/${format}` }, `${number}.${format}`));
</script>

<Head title={word('invoices')}>{#if may('manage')}<a class="button" href="/admin/invoices/settings">{word('invoices.settings')}</a>{/if}</Head>
{#if list.problem}<Refusal problem={list.problem} retry={() => list.load()} />{:else if work.problem}<Refusal problem={work.problem} />{/if}
{#if needsSeller}<div class="note warn">{#if may('manage')}<a href="/admin/seller">{word('invoices.seller.missing')}</a>{:else}{word('invoices.seller.missing')}{/if}</div>{/if}
{#if list.items?.length || filter.q || filter.state}
  <div class="card">
    <InvoiceFilterForm {filter} />
    <table class="list-table cards stacked">
      <thead>
        <tr>
          <th scope="col">{word('invoices.number')}</th><th scope="col">{word('invoices.buyer')}</th><th scope="col">{word('invoices.issued')}</th><th scope="col">{word('invoices.due')}</th>
          <th scope="col" class="n">{word('invoices.total')}</th><th scope="col" class="n">{word('invoices.unpaid')}</th><td></td>
        </tr>
      </thead>
      <tbody>
        {#each list.items ?? [] as invoice (invoice.sequence)}
          {@const isCredit = invoice.kind === 'credit_note'}
          <tr data-invoice={invoice.number}>
            <th scope="row" class="whole"><Exact text={invoice.number} /> {#if isCredit}<span class="tag">{word('invoices.credit', { number: invoice.corrects ?? '' })}</span>{/if}<InvoiceStateTag {invoice} /></th>
            <td class="whole">{invoice.buyer.name}</td>
            <td data-name={word('invoices.issued')}><Exact text={dateOnly(invoice.issued_at)} /></td>
            <td data-name={word('invoices.due')}><Exact text={invoice.due_at && invoice.unpaid ? dateOnly(invoice.due_at) : '–'} /></td>
            <td class="n strong"><Exact text={amountIn(invoice.currency)(isCredit ? -Math.abs(invoice.total) : invoice.total)} /></td>
            <td class="n" data-name={word('invoices.unpaid')}><Exact text={invoice.unpaid ? amountIn(invoice.currency)(invoice.unpaid) : '–'} /></td>
            <td class="n">
              <span class="acts">
                <a href="/admin/order/{invoice.order}" aria-label={word('invoices.order.of', { number: invoice.number })}>{word('invoices.order')}</a>
                <button type="button" aria-label={word('invoices.pdf.of', { number: invoice.number })} onclick={() => download(invoice, 'pdf')}>PDF</button>
                {#if invoice.electronic}<button type="button" aria-label={word('invoices.xml.of', { number: invoice.number })} onclick={() => download(invoice, 'xml')}>XML</button>{/if}
              </span>
            </td>
          </tr>
        {:else}
          {#if list.items}<tr><td colspan="7" class="whole dim">{word('invoices.search.none')}</td></tr>{/if}
        {/each}
      </tbody>
    </table>
    {#if list.next}<footer><button class="button" type="button" onclick={() => list.more()}>{shared('books.more')}</button></footer>{/if}
  </div>
{:else if list.items}
  <div class="card empty"><h2>{word('invoices.none')}</h2><p>{word('invoices.none.more')}</p><a class="button" href="/admin/orders">{word('invoices.orders')}</a></div>
{:else if !list.problem}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}
