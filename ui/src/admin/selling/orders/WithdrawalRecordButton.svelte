<!-- Records that the buyer of a gift voucher has withdrawn by letter or e-mail. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { lastDay } from '$domain/legal/withdrawal-period';
  import { giftLineOf } from '$domain/order-lines/lines';
  import Filled from '$lib/components/Filled.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { t } from 'texts:admin-orders';

  type Props = { order: Schemas['Order']; ondone: (order: Schemas['Order']) => void };
  let { order, ondone }: Props = $props();

  let isAsking = $state(false);
  const withdrawal = $derived((order.gift ?? giftLineOf(order)?.gift)?.withdrawal);

  async function record(headers: Record<string, string>): Promise<void> {
    const params = { path: { order: order.id } };
    ondone(await given(client.POST('/api/v1/orders/{order}/withdrawal', { params, headers })));
    isAsking = false;
  }
</script>

{#if withdrawal?.refund}
  {#if withdrawal.ends_at}<p>{t('order.withdrawal.until', { day: lastDay(withdrawal.ends_at) })}</p>{/if}
  <p><button class="button" type="button" onclick={() => (isAsking = true)}>{t('order.withdrawal')}</button></p>
  {#if isAsking}
    <ActionDialog
      title={t('order.withdrawal.sure')}
      does={t('order.withdrawal')}
      run={record}
      onno={() => (isAsking = false)}
    >
      <p>
        <Filled
          text={t(withdrawal.refund.amount ? 'order.withdrawal.effect' : 'order.gift.cancel.unpaid')}
          price={money(withdrawal.refund)}
        />
      </p>
      <p>{t('order.withdrawal.email', { email: order.buyer.email ?? '' })}</p>
    </ActionDialog>
  {/if}
{/if}
