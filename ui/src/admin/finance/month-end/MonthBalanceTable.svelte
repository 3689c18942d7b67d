<!-- How each balance moved from the first day of a month to the last. -->
<script lang="ts">
  import AmountCells from './AmountCells.svelte';
  import { lastDay, type Month, reportUrl, type Section } from './months';
  import { dayName } from './month-names';
  import TableCard from './TableCard.svelte';
  import { t } from 'texts:admin-month';

  let { month, section, suffix }: { month: Month; section: Section; suffix: string } = $props();
  const labels = $derived([
    dayName(`${month.month}-01`),
    t('month.added'),
    t('month.released'),
    dayName(lastDay(month.month)),
  ]);
  const accounts = $derived([
    ['deferred_revenue', reportUrl(month, 'showtime')],
    ['gift_vouchers', '/admin/gifts'],
    ['refunds_due', reportUrl(month, 'reason')],
    ['unpaid_invoices', '/admin/invoices'],
  ] as const);
</script>

<TableCard title={t('month.balances') + suffix} hint={t('month.balances.about')}>
  <thead>
    <tr>
      <th scope="col">{t('month.account')}</th>
      {#each labels as label, nth (nth)}<th scope="col" class="n">{label}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each accounts as [account, href] (account)}
      {const { opening, added, released, closing } = $derived(section[account])}
      <tr data-balance={account}>
        <th scope="row"><a {href}>{t(`month.balance.${account}`)}</a></th>
        <AmountCells {labels} values={[opening, added, -released, closing]} currency={section.currency} />
      </tr>
    {/each}
  </tbody>
</TableCard>
