<!-- A receipt on paper. One for cash that was paid out has a line to sign. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { lineName } from '$domain/order-lines/lines';
  import { includedReductions } from '$domain/orders/reductions';
  import { amountIn, taxRate } from '$admin/kit/money/format';
  import { methodName } from '$admin/kit/money/words';
  import { dateTime } from '$admin/kit/time/days';
  import { receiptKind } from './receipt-title';
  import { t } from 'texts:admin-receipts';

  let { receipt, paper }: { receipt: Schemas['DeskReceipt']; paper: string } = $props();
  const amount = $derived(amountIn(receipt.currency));
  const cashPaidOut = $derived(receipt.tenders.find((tender) => tender.method === 'cash' && tender.amount < 0));
  const isOnInvoice = $derived(receipt.tenders.some((tender) => tender.method === 'invoice' && tender.amount > 0));
  const isGift = $derived(receipt.kind.startsWith('gift_voucher'));
  const kind = $derived(receiptKind(receipt));
  const refundTitle = $derived(kind === 'cancellation' ? 'receipts.title.cancellation' : 'receipts.title.refund');
</script>

{#snippet row(name: string, value: string)}
  <div class="entry"><span>{name}</span><span>{value}</span></div>
{/snippet}

<article class={paper} translate="no" data-receipt={receipt.kind}>
  <header>
    <strong>{receipt.seller.name}</strong>
    {#if receipt.seller.address}<div class="address">{receipt.seller.address}</div>{/if}
    {#if receipt.seller.tax_id}<div>{t('receipts.tax_id')}: {receipt.seller.tax_id}</div>{/if}
    <div class="title">
      {t(kind === 'exchange' ? 'receipts.title.exchange' : receipt.total < 0 ? refundTitle : 'receipts.title')}
    </div>
    <div>{dateTime(receipt.at)}</div>
  </header>
  <section>
    {#each receipt.lines as line, n (n)}
      {const isExtra = $derived(line.extra)}
      {const isMembership = $derived(isExtra && !line.title)}
      {const item = $derived(isMembership ? t('receipts.membership', { name: line.kind }) : line.kind)}
      {const name = $derived(line.fee ? t('receipts.fees') : isExtra ? item : line.title)}
      <div>
        {@render row(`${Math.abs(line.quantity)} × ${name}`, amount(line.gross))}
        <div class="detail">
          {[
            line.fee || isMembership ? '' : dateTime(line.starts_at, line.zone),
            isExtra ? line.title : line.kind,
            t('receipts.vat', { rate: taxRate(line.rate) }),
          ]
            .filter(Boolean)
            .join(' · ')}
        </div>
      </div>
    {/each}
    {#if !receipt.lines.length && !receipt.other_lines?.length}
      {@render row(t(isGift ? 'receipts.gift' : `receipts.kind.${kind}`), amount(receipt.total))}
    {/if}
    {#each includedReductions(receipt) as reduction, n (n)}
      <div class="detail">{@render row(reduction.name, reduction.amount)}</div>
    {/each}
    {#each receipt.other_lines ?? [] as line, n (n)}
      {@render row(lineName({ ...line, quantity: 1 }), amount(line.gross))}
    {/each}
  </section>
  <section>
    <strong>{@render row(t('receipts.total'), amount(receipt.total))}</strong>
    {#if receipt.rounding}{@render row(t('receipts.rounding'), amount(receipt.rounding))}{/if}
    {#each receipt.tenders as tender, n (n)}
      {const isDeducted = $derived(tender.method === 'invoice' && tender.amount < 0)}
      {const name = $derived(isDeducted ? t('receipts.deducted') : `${methodName(tender.method)} ${tender.reference}`)}
      {@render row(name, amount(tender.amount))}
    {/each}
    {#if isOnInvoice}<div>{t('receipts.on_invoice')}</div>{/if}
  </section>
  {#if receipt.taxes.length}
    <section>
      <table>
        <thead>
          <tr>
            <th>{t('receipts.rate')}</th><th>{t('receipts.net')}</th><th>{t('receipts.tax')}</th><th>
              {t('receipts.gross')}
            </th>
          </tr>
        </thead>
        <tbody>
          {#each receipt.taxes as { rate, gross, tax } (rate)}
            <tr>
              <td>{taxRate(rate)}</td><td>{amount(gross - tax)}</td><td>{amount(tax)}</td><td>{amount(gross)}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    </section>
  {/if}
  <section class="detail">
    {@render row(t('receipts.number'), receipt.number)}
    {#if receipt.booking_reference}{@render row(t('receipts.order'), receipt.booking_reference)}{/if}
    {#if receipt.desk}{@render row(t('receipts.till'), receipt.desk)}{/if}
    {#if receipt.clerk}{@render row(t('receipts.clerk'), receipt.clerk)}{/if}
    {#if receipt.tenders.some((tender) => tender.method === 'register')}<div>{t('receipts.register')}</div>{/if}
  </section>
  {#if cashPaidOut}
    <section>
      <div>{t('receipts.received', { amount: amount(-cashPaidOut.amount) })}</div>
      <div class="signature detail">{t('receipts.signature')}</div>
    </section>
  {/if}
</article>

<style>
  article {
    font: 9pt/1.3 var(--text);
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
  }
  .a4 {
    max-width: 130mm;
    font-size: 11pt;
  }
  .roll {
    width: 80mm;
    padding: 5mm;
  }
  header {
    padding-block-end: 2mm;
    text-align: center;
  }
  section {
    display: grid;
    gap: 1mm;
    padding-block: 2mm;
    border-block-start: 1px dashed #000;
  }
  .address {
    white-space: pre-line;
  }
  .title {
    margin-block-start: 2mm;
    font-size: 1.5em;
    font-weight: 700;
  }
  .entry {
    display: flex;
    justify-content: space-between;
    gap: 3mm;
    break-inside: avoid;
  }
  .entry > :last-child {
    flex: none;
    max-width: 75%;
    text-align: end;
  }
  .detail {
    font-size: 0.85em;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 0;
    border: 0;
    color: inherit;
    font-size: inherit;
    text-align: end;
  }
  tr > :first-child {
    text-align: start;
  }
  .signature {
    margin-block-start: 14mm;
    border-block-start: 1px solid #000;
  }
</style>
