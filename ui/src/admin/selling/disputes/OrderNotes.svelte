<!-- What staff must know about an order's payment at Stripe: that it was a test, is disputed, or was refunded there. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { chargebackOwed, giftToSetOff, overpaid } from '$admin/selling/orders/balance';
  import { may } from '$admin/shared/session/session.svelte';
  import { isOnlyRefunded } from './dashboard-refunds';
  import Dispute from './Dispute.svelte';
  import VoidTickets from './ChargebackVoidButton.svelte';
  import WriteOff from './ChargebackWriteOffPanel.svelte';
  import { word } from 'texts:admin-payments';

  let { order, onchange, onpay }: { order: Schemas['Order']; onchange: (order: Schemas['Order']) => void; onpay: () => void } = $props();
  const disputes = $derived(order.disputes ?? []);
  const isOpen = $derived(disputes.some(({ state }) => state === 'needs_response' || state === 'under_review'));
  const isLost = $derived(disputes.some(({ state }) => state === 'lost'));
  const isOwed = $derived(chargebackOwed(order).amount > 0 && !order.balance?.written_off);
  const isRefund = $derived(isOnlyRefunded(order));
  const toGiveBack = $derived(overpaid(order));
</script>

{#if order.test}<div class="note warn" data-test-order><p>{word('stripe.order.test')}</p></div>{/if}
{#if disputes.length}
  <section class="note" class:bad={isOpen || isOwed} aria-labelledby="order-disputes">
    <h2 id="order-disputes">{word(isRefund ? 'dispute.dashboard' : 'dispute')}</h2>
    {#each disputes as dispute (dispute.reference)}<p><Dispute {dispute} /></p>{/each}
    {#if isRefund}{#if isOwed}<p>{word('dispute.dashboard.more')}</p>{/if}
    {:else if isOpen || isLost}<p>{word(isOpen ? 'dispute.more' : 'dispute.lost.more')}</p>{/if}
    {#if order.balance?.disputed.amount}<p>{word(order.gift ? 'dispute.withheld.gift' : 'dispute.withheld')}</p>
    {:else if order.gift && order.credit_withheld}<p data-withheld><Filled text={word(giftToSetOff(order) ? 'dispute.withheld.gift.lost' : 'dispute.withheld.gift.part')} amount={money(order.credit_withheld)} /></p>{/if}
    {#if isLost && !isRefund && may('sell')}<VoidTickets {order} {onchange} />{/if}
    {#if isLost}<WriteOff {order} {onchange} {onpay} />{/if}
    {#if toGiveBack.amount}<p data-overpaid><Filled text={word('dispute.overpaid')} amount={money(toGiveBack)} /></p>{/if}
  </section>
{/if}
