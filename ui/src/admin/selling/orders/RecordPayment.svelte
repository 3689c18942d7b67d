<!-- Records that an invoice or a chargeback was paid, in whole or in part. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import { type Money, money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { Payment } from '$admin/shared/tenders/payment.svelte';
  import Tenders from '$admin/shared/tenders/Tenders.svelte';
  import { OwnTill } from '$admin/shared/tenders/till.svelte';
  import TillNote from '$admin/shared/tenders/TillNote.svelte';
  import { amountOf, textOf } from '$admin/kit/money/amounts';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { word } from 'texts:admin-orders';

  /** With `hasBank`, transfers are recorded as bank credits instead, so that a later statement does not count them again. */
  type Props = { order: string; unpaid: Money; hasBank: boolean; ondone: (order: Schemas['Order']) => void; onno: () => void };
  let { order, unpaid, hasBank, ondone, onno }: Props = $props();
  const [work, once, till] = [new Work(), new Once(), new OwnTill()];
  let typed = $state(untrack(() => textOf(unpaid.amount, unpaid.currency)));
  const amount = $derived(amountOf(typed, unpaid.currency) ?? 0);
  const fits = $derived(amount > 0 && amount <= unpaid.amount);
  const payment = new Payment({ due: () => ({ ...unpaid, amount }), ways: () => [...(hasBank ? [] : ['transfer' as const]), 'cash', 'card', 'gift'], till });
  payment.choose(untrack(() => hasBank) ? 'cash' : 'transfer');

  const pay = () => work.do(async () => {
    const body = { tenders: payment.tenders };
    ondone(await once.send((headers) => given(client.POST('/api/v1/orders/{order}/payments', { params: { path: { order } }, headers, body }))));
  });
</script>

<Confirm title={word('owed.record')} does={word('owed.record.do')} amount={money(payment.total)} busy={work.busy} ready={fits && !payment.missing} onyes={pay} {onno}>
  <label class="field"><span>{word('owed.record.amount')}</span><input inputmode="decimal" autocomplete="off" aria-invalid={!fits} bind:value={typed} /><span class={fits ? 'hint' : 'wrong'}><Filled text={word('owed.record.most')} amount={money(unpaid)} /></span></label>
  <Tenders {payment} />
  <p class="small"><TillNote {till} {payment} currency={unpaid.currency} /></p>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
