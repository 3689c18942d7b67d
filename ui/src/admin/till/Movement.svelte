<!-- Records cash that goes into or out of the drawer without a sale. -->
<script lang="ts">
  import { client, drawn, given } from '../../api/client';
  import { Work } from '../../parts/work.svelte';
  import Amount from '../books/Amount.svelte';
  import { amountIn } from '../books/format';
  import Confirm from '../Confirm.svelte';
  import { amountOf } from '../prices/amounts';
  import Refusal from '../Refusal.svelte';
  import type { Till } from './till';
  import { word } from 'texts:admin-till';

  let { till, direction, ondone }: { till: Till; direction: 'in' | 'out'; ondone: (changed?: Till) => void } = $props();
  const work = new Work();
  let text = $state('');
  let reason = $state('');

  const format = $derived(amountIn(till.currency));
  const amount = $derived(amountOf(text, till.currency) ?? 0);
  const tooMuch = $derived(direction === 'out' && amount > till.expected_cash);
  /** The key only changes with the request, so trying again after a lost answer cannot record the cash twice. */
  const request = $derived({ body: { amount: direction === 'in' ? amount : -amount, reason: reason.trim() }, headers: { 'idempotency-key': drawn() } });

  const record = () => work.do(async () => ondone(await given(client.POST('/api/v1/tills/{till}/movements', { params: { path: { till: till.id } }, ...request }))));
</script>

<Confirm title={word(`till.move.${direction}`)} does={amount ? word(`till.move.${direction}.do`, { amount: format(amount) }) : word(`till.move.${direction}`)} busy={work.busy} ready={amount > 0 && !tooMuch && !!reason.trim()} onyes={record} onno={() => ondone()}>
  <Amount label={word('till.move.amount')} currency={till.currency} bind:text wrong={tooMuch ? word('till.move.too-much', { amount: format(till.expected_cash) }) : ''} />
  <label class="field"><span>{word('till.move.reason')}</span><input required maxlength="200" autocomplete="off" bind:value={reason} /><span class="hint">{word(`till.move.${direction}.hint`)}</span></label>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
