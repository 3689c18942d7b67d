<!-- Lets staff collect a chargeback, write it off or undo that, and explains one that repaid the customer twice. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { chargebackOwed } from '$admin/selling/orders/balance';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { isOnlyRefunded } from './dashboard-refunds';
  import { t } from 'texts:admin-orders+admin-payments';

  type Props = { order: Schemas['Order']; onchange: (order: Schemas['Order']) => void; onpay: () => void };
  let { order, onchange, onpay }: Props = $props();
  const PATH = '/api/v1/orders/{order}/write-off';
  const work = new Work();
  const { balance, unpaid } = $derived(order);
  const advice = $derived(isOnlyRefunded(order) ? 'dispute.dashboard.write_off' : 'dispute.write_off.more');
  const coversUnpaid = $derived(!!(balance?.written_off ? balance.unpaid_written_off : unpaid)?.amount);

  const toggle = () =>
    work.do(async () => {
      const request = { params: { path: { order: order.id } } };
      onchange(await given(balance?.written_off ? client.DELETE(PATH, request) : client.PUT(PATH, request)));
    });
</script>

{#if balance?.repaid_twice.amount}
  <p data-repaid-twice><Filled text={t('dispute.twice')} amount={money(balance.repaid_twice)} /></p>
{/if}
{#if balance && chargebackOwed(order).amount}
  <p class="row">
    <span role="status">{t(balance.written_off ? 'dispute.written_off' : advice)}</span>
    {#if coversUnpaid && may('manage')}{t('owed.write_off.both')}{/if}
    <!-- A payment goes to an unpaid amount first, which has its own button. -->
    {#if (may('sell') || may('bank')) && !unpaid?.amount}
      <button class="button" type="button" onclick={onpay}>{t('owed.record')}</button>
    {/if}
    {#if may('manage')}
      <button class="button" type="button" aria-disabled={work.busy} onclick={() => work.busy || toggle()}>
        {t(balance.written_off ? 'dispute.write_off.undo' : 'dispute.write_off')}
      </button>
    {/if}
  </p>
{/if}
{#if work.problem}<Refusal problem={work.problem} />{/if}
