<!-- The balance at the payment provider, and whether each payout has reached the bank. -->
<script lang="ts">
  import Agrees from '$admin/finance/books/Agrees.svelte';
  import { amountIn } from '$admin/kit/money/format';
  import Sums from '$admin/finance/books/Sums.svelte';
  import DataTable from '$admin/kit/DataTable.svelte';
  import { lastDay, type Month, type Section } from './months';
  import { dayName } from './month-names';
  import { t } from 'texts:admin-month';

  let { month, section, suffix }: { month: Month; section: Section; suffix: string } = $props();
  const id = $props.id();
  const provider = $derived(section.provider);
  const online = $derived(section.methods.find((flow) => flow.method === 'online'));
  const line = (name: string, value: number) => ({ name, value: amountIn(section.currency)(value) });
</script>

{#if online || provider.opening || provider.closing || provider.difference || provider.payouts.length}
  <section class="card" aria-labelledby={id}>
    <header>
      <h2 {id}>{t('month.provider')}{suffix}</h2>
      {#if typeof provider.difference === 'number'}<Agrees
          difference={provider.difference}
          currency={section.currency}
          label={t('month.agrees')}
        />{/if}
    </header>
    <div class="in">
      <Sums
        lines={[
          line(t('month.provider.balance', { day: dayName(`${month.month}-01`) }), provider.opening),
          line(t('month.provider.payments'), online?.received ?? 0),
          line(t('month.provider.refunds'), -(online?.paid_out ?? 0)),
          line(t('month.provider.chargebacks'), provider.chargebacks),
          line(t('month.provider.fees'), provider.fees),
          line(t('month.provider.payouts'), provider.paid_out),
          {
            ...line(t('month.provider.balance', { day: dayName(lastDay(month.month)) }), provider.closing),
            total: true,
          },
        ]}
      />
    </div>
    {#if provider.payouts.length}
      <DataTable
        class=""
        columns={[t('month.payout'), { name: t('month.amount'), class: 'n' }, t('month.statement')]}
        rows={provider.payouts}
      >
        {#snippet row(payout)}
          <tr>
            <th scope="row" title={payout.reference}>{dayName(payout.at, month.time_zone)}</th>
            <td class="n" translate="no">{amountIn(section.currency)(payout.amount)}</td>
            <td>
              {#if payout.received_at}
                <span class="tag ok">{t('month.payout.received', { day: dayName(payout.received_at) })}</span>
              {:else}
                <span class="tag warn">{t('month.payout.missing')}</span>
              {/if}
            </td>
          </tr>
        {/snippet}
      </DataTable>
    {/if}
  </section>
{/if}

<style>
  td .tag {
    white-space: normal;
  }
</style>
