<!-- An order's state in a word. Money that somebody still has to move comes first. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { cancelledState } from '$domain/payments/cancellation';
  import { type Key as StaffKey, tell } from 'texts:admin';
  import { awaitsTransfer, isOnInvoice, refundsDue } from './owed';
  import { word } from 'texts:admin-orders';

  let { order, isOverdue = false }: { order: Schemas['Order']; isOverdue?: boolean } = $props();
</script>

{#if order.refunds.some(({ state }) => state === 'failed')}<span class="tag bad">{word('owed.failed')}</span>
{:else if refundsDue(order).length}<span class="tag bad">{word('owed.due')}</span>
{:else if order.unpaid?.amount && isOverdue}<span class="tag bad">{word('owed.overdue')}</span>
{:else if order.unpaid?.amount}<span class="tag warn">{word(isOnInvoice(order) ? 'owed.invoice' : 'owed.payment')}</span>
{:else if awaitsTransfer(order)}<span class="tag warn">{word('owed.transfer')}</span>
{:else if order.state === 'paid' && (order.balance?.written_off || order.balance?.unpaid_written_off.amount)}<span class="tag">{word('owed.written_off')}</span>
{:else if order.state === 'paid' && order.payments[0]?.kind === 'comp'}<span class="tag ok">{word('order.complimentary')}</span>
{:else}<span class="tag" class:ok={order.state === 'paid'} class:warn={order.state === 'pending'}>{tell(`order.${cancelledState(order) ?? order.state}` as StaffKey)}</span>{/if}
