<!-- A month's sales and VAT by rate, and the steps from its takings to its net receipts. -->
<script lang="ts">
  import { amountIn, signedIn, taxRate } from '$admin/kit/money/format';
  import Sums from '$admin/finance/books/Sums.svelte';
  import AmountCells from './AmountCells.svelte';
  import { type Month, reportUrl, type Section, sum } from './months';
  import TableCard from './TableCard.svelte';
  import { t } from 'texts:admin-month';

  let { month, section, suffix }: { month: Month; section: Section; suffix: string } = $props();
  const KINDS = ['tickets', 'fees', 'extras', 'memberships', 'taxed_gift_vouchers'] as const;
  const currency = $derived(section.currency);
  const labels = $derived([t('month.net'), t('month.vat'), t('month.gross')]);
  const rows = $derived(KINDS.flatMap((kind) => (section[kind] ?? []).map((row) => ({ kind, ...row }))));
  const gross = $derived(sum(rows.map((row) => row.gross)));
  const change = ({ opening, closing }: Section['refunds_due']) => closing - opening;
  const steps = $derived.by(() => {
    const known = [
      { name: t('month.step.imported'), by: -(section.imported ?? 0) },
      { name: t('month.step.gifts'), by: change(section.gift_vouchers) },
      { name: t('month.step.refunds'), by: change(section.refunds_due) },
      { name: t('month.step.invoices'), by: -change(section.unpaid_invoices) },
      { name: t('month.step.rounding'), by: section.rounding },
    ];
    // Tickets that were voided for a chargeback are already out of the sales, so only the rest of it is a step.
    const chargebacks = section.bank ? section.net_receipts - section.takings - sum(known.map(({ by }) => by)) : 0;
    return [...known, { name: t('month.step.chargebacks'), by: chargebacks }].filter(({ by }) => by);
  });
  const apart = $derived(
    (['prepaid_memberships', 'donations', 'levies', 'imported'] as const).flatMap((name) =>
      section[name] ? [{ name: t(`month.${name}`), value: amountIn(currency)(section[name]) }] : [],
    ),
  );
</script>

{#snippet footer()}
  <div>
    {#if apart.length}<Sums lines={apart} />{/if}
    <details>
      <summary>{t('month.steps')}</summary>
      <Sums
        lines={[
          { name: t('month.step.sales'), value: amountIn(currency)(section.takings) },
          ...steps.map(({ name, by }) => ({ name, value: signedIn(currency)(by) })),
          { name: t('month.net_receipts'), value: amountIn(currency)(section.net_receipts), total: true },
        ]}
      />
    </details>
  </div>
{/snippet}

<TableCard title={t('month.sales') + suffix} {footer}>
  <thead>
    <tr>
      <th scope="col">{t('month.sales.about')}</th>
      <th scope="col" class="n">{t('month.rate')}</th>
      {#each labels as label, nth (nth)}<th scope="col" class="n">{label}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each rows as row (`${row.kind} ${row.rate}`)}
      <tr>
        <th scope="row"><a href={reportUrl(month, 'tax')}>{t(`month.sales.${row.kind}`)}</a></th>
        <td class="n" data-label={t('month.rate')}>{taxRate(row.rate)}</td>
        <AmountCells {labels} values={[row.gross - row.tax, row.tax, row.gross]} {currency} />
      </tr>
    {/each}
  </tbody>
  <tfoot>
    <tr>
      <th scope="row">{t('month.total')}</th>
      <td></td>
      <AmountCells {labels} values={[gross - section.tax, section.tax, gross]} {currency} />
    </tr>
  </tfoot>
</TableCard>

<style>
  div,
  details {
    inline-size: 100%;
    margin: 0;
  }
  summary {
    padding-block: var(--s1);
    cursor: pointer;
  }
</style>
