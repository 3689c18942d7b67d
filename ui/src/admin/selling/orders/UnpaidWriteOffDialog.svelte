<!-- Asks before what is unpaid on an order is written off, or before that is undone. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { chargebackOwed } from './balance';
  import { t } from 'texts:admin-orders';

  type Props = {
    order: Schemas['Order'];
    isUndo: boolean;
    ondone: (order: Schemas['Order']) => void;
    onno: () => void;
  };
  let { order, isUndo, ondone, onno }: Props = $props();
  const PATH = '/api/v1/orders/{order}/write-off';
  const action = $derived(isUndo ? 'write_off.undo' : 'write_off');
  const amount = $derived(money((isUndo ? order.balance?.unpaid_written_off : order.unpaid) ?? order.total));

  async function send(headers: Record<string, string>): Promise<void> {
    const request = { params: { path: { order: order.id } }, headers };
    ondone(await given(isUndo ? client.DELETE(PATH, request) : client.PUT(PATH, request)));
  }
</script>

<ActionDialog title={t(`owed.${action}.sure`)} does={t(`owed.${action}.do`)} {amount} run={send} {onno}>
  <p><Filled text={t(`owed.${action}.more`)} {amount} /></p>
  {#if chargebackOwed(order).amount}<p>{t('owed.write_off.both')}</p>{/if}
</ActionDialog>
