<!-- Later orders are refunded by themselves with the last ticket, so the customer may be owed money on another page. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { inMoney, refundsDue } from '$admin/shared/orders/owed';
  import { t } from 'texts:admin-lines';

  let { additions }: { additions: Schemas['OrderAddition'][] } = $props();
  const read = ({ order }: Schemas['OrderAddition']) =>
    given(client.GET('/api/v1/orders/{order}', { params: { path: { order } } }));
  const refunded = $derived(additions.filter(({ lines }) => lines.some((line) => line.refunded)));
  const reading = $derived(Promise.all(refunded.map(read)).catch(() => []));
</script>

{#await reading then orders}
  {#each orders as order (order.id)}
    {#each refundsDue(order) as refund (refund.id)}
      <div class="note warn row" data-addition-due>
        <strong><Filled text={t('give_back.later')} amount={money(inMoney(refund))} /></strong>
        <a class="button push" href="/admin/order/{order.id}?payout={refund.id}">
          <span><Filled text={t('give_back.later.open')} reference={order.booking_reference} /></span>
        </a>
      </div>
    {/each}
  {/each}
{/await}
