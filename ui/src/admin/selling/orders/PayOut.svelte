<!-- Pays out a refund at the box office. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Copy from '$admin/kit/Copy.svelte';
  import { shared } from '$admin/kit/money/words';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { Payment } from '$admin/shared/tenders/payment.svelte';
  import Tenders from '$admin/shared/tenders/Tenders.svelte';
  import { OwnTill } from '$admin/shared/tenders/till.svelte';
  import TillNote from '$admin/shared/tenders/TillNote.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { Justification } from '$admin/selling/unusual-refunds/justification.svelte';
  import Reason from '$admin/selling/unusual-refunds/RefundReasonField.svelte';
  import { inMoney, isOtherMethod } from '$admin/shared/orders/owed';
  import { partsOf } from '$admin/shared/tenders/usual-payout';
  import { word } from 'texts:admin-orders';

  type Props = { order: Schemas['Order']; refund: Schemas['Refund']; ondone: (order: Schemas['Order']) => void; onno: () => void };
  let { order, refund, ondone, onno }: Props = $props();
  const [work, once, till] = [new Work(), new Once(), new OwnTill()];
  const due = $derived(inMoney(refund));
  const payment = new Payment({ due: () => due, ways: () => ['cash', 'card', 'transfer', 'gift'], till, out: true });
  const justification = new Justification({
    choices: () => payment.tenders.map(({ method, amount }) => [method, amount]),
    previewed: () => (isOtherMethod(order, payment.tenders) ? ['other_method'] : []),
  });
  const hasFailed = $derived(refund.state === 'failed');
  onMount(() => payment.propose(hasFailed ? [{ method: 'transfer', amount: due.amount }] : partsOf(refund.usual_payout)));

  const pay = () => work.do(async () => {
    const body = { refund: refund.id, tenders: payment.tenders, reason: justification.ifUnusual };
    const paid = await justification.attempt(() => once.send((headers) => given(client.POST('/api/v1/orders/{order}/payouts', { params: { path: { order: order.id } }, headers, body }))));
    if (paid) ondone(paid);
  });
</script>

<Confirm title={word('owed.payout.title')} does={word('owed.payout.do')} amount={money(payment.total)} busy={work.busy} ready={!payment.missing && !justification.isMissing} onyes={pay} {onno}>
  <p><Filled text={word(hasFailed ? 'owed.failed.payout.more' : 'owed.payout.more')} amount={money(due)} /></p>
  <Tenders {payment} />
  {#if order.payer_iban && payment.way === 'transfer'}<p><Filled text={word('owed.payout.iban')} iban={order.payer_iban} /> <Copy text={order.payer_iban.replace(/\s/g, '')} label={shared('books.iban.copy')} /></p>{/if}
  <Reason {justification} isPayout />
  <p class="small"><TillNote {till} {payment} currency={payment.currency} /></p>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
