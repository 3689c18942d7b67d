<!-- Records cash that goes into or out of the drawer without a sale. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import Amount from '$admin/kit/money/Amount.svelte';
  import { amountIn } from '$admin/kit/money/format';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Field from '$admin/kit/Field.svelte';
  import { amountOf } from '$admin/kit/money/amounts';
  import type { Till } from './till';
  import { word } from 'texts:admin-till';

  let { till, direction, ondone }: { till: Till; direction: 'in' | 'out'; ondone: (changed?: Till) => void } = $props();
  let text = $state('');
  let reason = $state('');

  const format = $derived(amountIn(till.currency));
  const amount = $derived(amountOf(text, till.currency) ?? 0);
  const tooMuch = $derived(direction === 'out' && amount > till.expected_cash);
  const body = $derived({ amount: direction === 'in' ? amount : -amount, reason: reason.trim() });

  const record = async (headers: Record<string, string>) => ondone(await given(client.POST('/api/v1/tills/{till}/movements', { params: { path: { till: till.id } }, headers, body })));
</script>

<ActionDialog title={word(`till.move.${direction}`)} does={amount ? word(`till.move.${direction}.do`, { amount: format(amount) }) : word(`till.move.${direction}`)} ready={amount > 0 && !tooMuch && !!reason.trim()} request={body} run={record} onno={() => ondone()}>
  <Amount label={word('till.move.amount')} currency={till.currency} bind:text wrong={tooMuch ? word('till.move.too-much', { amount: format(till.expected_cash) }) : ''} />
  <Field label={word('till.move.reason')} hint={word(`till.move.${direction}.hint`)} required maxlength={200} bind:value={reason} />
</ActionDialog>
