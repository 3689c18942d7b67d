<!-- An invoice as it would be issued, or what it still lacks and where to add that. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { amountIn, taxRate } from '$admin/kit/money/format';
  import { may } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-invoices';

  let { preview }: { preview: Schemas['InvoicePreview'] } = $props();
  const DETAILS = [
    'seller.address',
    'seller.country',
    'seller.tax_id',
    'buyer.address',
    'buyer.country',
    'exemption_reason',
  ] as const;
  const invoice = $derived(preview.invoice);
  const amount = $derived(amountIn(invoice.currency));
  const missing = $derived(DETAILS.filter((detail) => preview.missing.includes(detail)));
  const PRINTED = ['seller.name', 'seller.address', 'buyer.name', 'buyer.address'] as const;
  const unprintable = $derived(PRINTED.filter((detail) => preview.unprintable.includes(detail)));
  const net = $derived(invoice.taxes.reduce((total, { gross, tax }) => total + gross - tax, 0));
  const countries = $derived(new Intl.DisplayNames(language(), { type: 'region' }));
  const oneLine = ({ name, address, country, tax_id }: Schemas['Party']): string =>
    [...new Set([name, ...(address ?? '').split('\n'), country && countries.of(country), tax_id])]
      .filter(Boolean)
      .join(', ');
</script>

{#snippet row(name: string, value: number)}
  <tr><th scope="row">{name}</th><td class="num"><Exact text={amount(value)} /></td></tr>
{/snippet}

{#if missing.length}
  <div class="note warn" role="status" data-missing>
    <p>{t('invoices.missing')}</p>
    <ul>
      {#each missing as detail (detail)}<li>{t(`invoices.missing.${detail}`)}</li>{/each}
    </ul>
    {#if missing.some((detail) => detail.startsWith('seller.'))}
      {#if may('manage')}<p>
          <a href="/admin/seller" target="_blank">{t('invoices.missing.settings')}</a>
        </p>{/if}
    {/if}
  </div>
{/if}
{#if unprintable.length}
  <div class="note warn" role="status" data-unprintable>
    <p>{t('invoices.unprintable')}</p>
    <ul>
      {#each unprintable as detail (detail)}<li>{t(`invoices.missing.${detail}`)}</li>{/each}
    </ul>
    {#if may('manage') && unprintable.some((detail) => detail.startsWith('seller.'))}
      <p><a href="/admin/seller" target="_blank">{t('invoices.missing.settings')}</a></p>
    {/if}
  </div>
{/if}
<section class="small" data-preview>
  <h3>{t('invoices.preview', { number: invoice.number })}</h3>
  <p>{t('invoices.preview.from', { party: oneLine(invoice.seller) })}</p>
  <p>{t('invoices.preview.to', { party: oneLine(invoice.buyer) })}</p>
  <table>
    <thead>
      <tr class="dim">
        <th scope="col">{t('invoices.preview.line')}</th>
        <th scope="col" class="amount">{t('invoices.preview.line.gross')}</th>
      </tr>
    </thead>
    <tbody>
      {#each invoice.lines as line, index (index)}{@render row(
          `${line.quantity} × ${line.text}${line.period ? `, ${line.period}` : ''}`,
          line.gross,
        )}{/each}
    </tbody>
    <tbody>
      {@render row(t('invoices.preview.net'), net)}
      {#each invoice.taxes as { rate, tax } (rate)}
        {@render row(t('invoices.preview.vat', { rate: taxRate(rate) }), tax)}
      {/each}
      {#if invoice.rounding}{@render row(t('invoices.preview.rounding'), invoice.rounding)}{/if}
    </tbody>
    <tfoot>{@render row(t('invoices.preview.gross'), invoice.total)}</tfoot>
  </table>
  {#if invoice.due_at && !invoice.iban}
    <p>{t('invoices.preview.no_account', { currency: invoice.currency })}</p>
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--s1);
    padding: var(--s3);
    border: 1px solid var(--hair);
    overflow-wrap: anywhere;
  }
  table {
    inline-size: 100%;
    border-collapse: collapse;
  }
  tbody,
  tfoot {
    border-block-start: 1px solid var(--hair);
  }
  th {
    text-align: start;
    font-weight: inherit;
  }
  td,
  .amount {
    text-align: end;
    white-space: nowrap;
  }
  tfoot {
    font-weight: 600;
  }
</style>
