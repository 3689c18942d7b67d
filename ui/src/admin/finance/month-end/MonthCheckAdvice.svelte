<!-- What to do about a check that is not passed, with links to where it is done. -->
<script lang="ts">
  import { addMonths, type Check, type Month } from './months';
  import UnconfirmedTransferList from './UnconfirmedTransferList.svelte';
  import { may, role } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-month';

  let { month, kind }: { month: Month; kind: Check['kind'] } = $props();
  const links: Partial<Record<Check['kind'], [href: string, label: string]>> = $derived({
    order: [`/admin/month/${month.next_to_close ?? addMonths(month.month, -1)}`, t('month.check.open')],
    tills: ['/admin/till', t('month.check.open')],
    credits: ['/admin/bank', t('month.check.open')],
    lost_sales: ['/admin/lost-sales', t('month.check.open')],
    ...(may('manage') && { example: ['/admin', t('month.check.open')] }),
    ...(may('bank') && {
      payouts: ['/admin/bank', t('month.check.import')],
      statements: ['/admin/bank', t('month.check.import')],
      statement_gaps: ['/admin/bank', t('month.check.import')],
    }),
    bank: ['/admin/bank/credits', t('month.check.bank.link')],
    provider_balance: ['https://dashboard.stripe.com/balance', t('month.check.provider_balance.link')],
    ...(role() === 'owner' && {
      provider_read: ['/admin/payments', t('month.check.provider_read.link')],
      test_sales: ['/admin/payments', t('month.check.open')],
    }),
  });
  const link = $derived(links[kind]);
</script>

<p class="small dim">{t(month.closed_at ? 'month.check.accepted' : `month.check.${kind}.do`)}</p>
{#if kind === 'statement_gaps' && month.gap_reason}
  <p class="small">{t('month.check.statement_gaps.reason', { reason: month.gap_reason })}</p>
{/if}
{#if kind === 'recorded_transfers'}<UnconfirmedTransferList {month} />{/if}
{#if link && !month.closed_at}
  {const [href, label] = $derived(link)}
  <a class="button small" {href} target={href.startsWith('/') ? undefined : '_blank'}>{label}</a>
{/if}

<style>
  p {
    margin: 0;
  }
  .button {
    margin-block-start: var(--s1);
  }
</style>
