<!-- Pays out a refund at the box office. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '../../api/client';
  import { Once } from '../../api/once';
  import { money } from '../../i18n/format';
  import Filled from '../../parts/Filled.svelte';
  import { Work } from '../../parts/work.svelte';
  import Copy from '../books/Copy.svelte';
  import { shared } from '../books/words';
  import Confirm from '../Confirm.svelte';
  import { Payment } from '../paying/payment.svelte';
  import Tenders from '../paying/Tenders.svelte';
  import { OwnTill } from '../paying/till.svelte';
  import TillNote from '../paying/TillNote.svelte';
  import Refusal from '../Refusal.svelte';
  import { Justification } from '../unusual/justification.svelte';
  import Reason from '../unusual/Reason.svelte';
  import { inMoney, isOtherMethod, usualPayout } from './owed';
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
  onMount(() => payment.propose(hasFailed ? [{ method: 'transfer', amount: due.amount }] : usualPayout(order, due.amount)));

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
  <p class="small"><TillNote {till} currency={payment.currency} /></p>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
