<!-- An exchange that the customer has started online and not yet paid for. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-orders';

  let { order, onchange }: { order: Schemas['Order']; onchange: (order: Schemas['Order']) => void } = $props();
  let isAsking = $state(false);

  async function stop(exchange: string, headers: Record<string, string>): Promise<void> {
    const params = { path: { order: order.id, exchange } };
    onchange(await given(client.DELETE('/api/v1/orders/{order}/exchanges/{exchange}', { params, headers })));
    isAsking = false;
  }
</script>

{#if order.exchange_payment?.state === 'pending'}
  {const { id, payment } = $derived(order.exchange_payment)}
  <div class="note warn row">
    <span><Filled text={t('order.exchange.pending')} amount={money(payment.amount)} /></span>
    {#if may('sell')}<button class="button push" type="button" onclick={() => (isAsking = true)}>
        {t('order.exchange.stop')}…
      </button>{/if}
  </div>
  {#if isAsking}
    <ActionDialog
      title={t('order.exchange.stop')}
      does={t('order.exchange.stop')}
      run={(headers) => stop(id, headers)}
      onno={() => (isAsking = false)}
    >
      <p>{t('order.exchange.stop.more')}</p>
    </ActionDialog>
  {/if}
{/if}
