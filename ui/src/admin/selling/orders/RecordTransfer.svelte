<!-- Records a transfer that staff have seen in online banking. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import { type Money, money } from '$lib/i18n/format';
  import { Work } from '$lib/components/work.svelte';
  import Amount from '$admin/kit/money/Amount.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { amountOf, textOf } from '$admin/kit/money/amounts';
  import Refusal from '$admin/kit/Refusal.svelte';
  import TransferEffect from './TransferEffect.svelte';
  import { word } from 'texts:admin-orders';

  type Props = { order: Schemas['Order']; due: Money; ondone: (credit: Schemas['BankCredit']) => void; onno: () => void };
  let { order, due, ondone, onno }: Props = $props();
  const [work, once] = [new Work(), new Once()];
  let typed = $state(untrack(() => textOf(due.amount, due.currency)));
  const amount = $derived(amountOf(typed, due.currency) ?? 0);

  const record = () => work.do(async () => {
    const body = { order: order.id, amount };
    ondone(await once.send((headers) => given(client.POST('/api/v1/bank-credits', { headers, body }))));
  });
</script>

<Confirm title={word('owed.transfer.record')} does={word('owed.record.do')} amount={money({ ...due, amount })} busy={work.busy} ready={amount > 0} onyes={record} {onno}>
  <p>{word('owed.transfer.record.more')}</p>
  <Amount label={word('owed.record.amount')} currency={due.currency} bind:text={typed} />
  <p role="status">{#if amount}<TransferEffect {order} {amount} />{/if}</p>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
