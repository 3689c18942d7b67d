<!-- A month's money in and out by payment method, with the outside record that each was compared with. -->
<script lang="ts">
  import Agrees from '$admin/finance/books/Agrees.svelte';
  import { methodName } from '$admin/kit/money/words';
  import AmountCells from './AmountCells.svelte';
  import { hasPassed, type Month, reportUrl, type Section, sum } from './months';
  import TableCard from './TableCard.svelte';
  import { t } from 'texts:admin-month';

  let { month, section, suffix }: { month: Month; section: Section; suffix: string } = $props();
  const currency = $derived(section.currency);
  const labels = $derived([t('month.received'), t('month.paid-back'), t('month.net_receipts')]);
  const total = (side: 'received' | 'paid_out') => sum(section.methods.map((flow) => flow[side]));
  // Months that were closed without a comparison with the bank do not deduct chargebacks from their net receipts.
  const chargebacks = $derived(section.bank ? section.provider.chargebacks : 0);
  const donations = $derived(section.donations ?? 0);

  /** `difference` is given only where amounts were really compared. */
  function checkOf(method: string): { source: string; difference?: number; gap?: string } {
    const { till_closings: closings, terminal_totals: totals, cash_without_till: uncounted } = section;
    if (method === 'cash' && closings && hasPassed(month, 'tills')) {
      const gap = uncounted ? t('month.against.uncounted', { count: uncounted }) : undefined;
      return { source: t('month.against.closings', { count: closings }), difference: section.cash_differences, gap };
    }
    if (method === 'card' && totals && hasPassed(month, 'tills')) {
      const source = t('month.against.terminal', { count: totals, all: closings });
      return { source, difference: section.card_differences };
    }
    if (
      method === 'transfer' &&
      section.bank &&
      !month.statement_gaps?.length &&
      hasPassed(month, 'statements', 'recorded_transfers', 'credits')
    ) {
      return { source: t('month.against.statement'), difference: section.bank.difference };
    }
    const { difference } = section.provider;
    if (method === 'online' && typeof difference === 'number' && hasPassed(month, 'provider_read')) {
      return { source: 'Stripe', difference };
    }
    return { source: t('month.against.nothing') };
  }
</script>

<TableCard title={t('month.net_receipts') + suffix} hint={t('month.net_receipts.about')}>
  <thead>
    <tr>
      <th scope="col">{t('month.method')}</th>
      {#each labels as label, nth (nth)}<th scope="col" class="n">{label}</th>{/each}
      <th scope="col">{t('month.against')}</th>
    </tr>
  </thead>
  <tbody>
    {#each section.methods as flow (flow.method)}
      {const { source, difference, gap } = $derived(checkOf(flow.method))}
      <tr data-method={flow.method}>
        <th scope="row"><a href={reportUrl(month, 'method')}>{methodName(flow.method)}</a></th>
        <AmountCells {labels} values={[flow.received, -flow.paid_out, flow.received - flow.paid_out]} {currency} />
        <td>
          {source}
          {#if difference !== undefined}<Agrees {difference} {currency} label={t('month.agrees')} />{/if}
          {#if gap}<span class="tag warn">{gap}</span>{/if}
        </td>
      </tr>
    {/each}
    {#if chargebacks}
      <tr data-chargebacks>
        <th scope="row">{t('month.provider.chargebacks')}</th>
        <AmountCells {labels} values={[0, chargebacks, chargebacks]} {currency} />
        <td></td>
      </tr>
    {/if}
    {#if donations}
      <tr data-donations>
        <th scope="row">{t('month.donations.less')}</th>
        <AmountCells {labels} values={[-donations, 0, -donations]} {currency} />
        <td></td>
      </tr>
    {/if}
  </tbody>
  <tfoot>
    <tr>
      <th scope="row">{t('month.total')}</th>
      <AmountCells
        {labels}
        values={[total('received') - donations, chargebacks - total('paid_out'), section.net_receipts]}
        {currency}
      />
      <td></td>
    </tr>
  </tfoot>
</TableCard>
