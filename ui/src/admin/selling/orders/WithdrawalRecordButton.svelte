<!-- Records that the buyer of a gift voucher has withdrawn by letter or e-mail. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { lastDay } from '$domain/legal/withdrawal-period';
  import { giftLineOf } from '$domain/order-lines/lines';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { t } from 'texts:admin-orders';

  type Props = { order: Schemas['Order']; ondone: (order: Schemas['Order']) => void };
  let { order, ondone }: Props = $props();

  const work = new Work();
  let isAsking = $state(false);
  const withdrawal = $derived((order.gift ?? giftLineOf(order)?.gift)?.withdrawal);

  async function record(): Promise<void> {
    const params = { path: { order: order.id } };
    await work.do(async () => ondone(await given(client.POST('/api/v1/orders/{order}/withdrawal', { params }))));
    isAsking = false;
  }
</script>

{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if withdrawal?.refund}
  {#if withdrawal.ends_at}<p>{t('order.withdrawal.until', { day: lastDay(withdrawal.ends_at) })}</p>{/if}
  <p><button class="button" type="button" onclick={() => (isAsking = true)}>{t('order.withdrawal')}</button></p>
  {#if isAsking}
    <Confirm
      title={t('order.withdrawal.sure')}
      does={t('order.withdrawal')}
      busy={work.busy}
      onyes={record}
      onno={() => (isAsking = false)}
    >
      <p>
        <Filled
          text={t(withdrawal.refund.amount ? 'order.withdrawal.effect' : 'order.gift.cancel.unpaid')}
          price={money(withdrawal.refund)}
        />
      </p>
      <p>{t('order.withdrawal.email', { email: order.buyer.email ?? '' })}</p>
    </Confirm>
  {/if}
{/if}
