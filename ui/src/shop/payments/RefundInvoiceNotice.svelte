<!-- Tells a buyer with an unpaid invoice what giving back tickets for `amount` would do. -->
<script lang="ts">
  import { type Money, money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { splitRefund } from '$domain/payments/cancellation';
  import { t } from 'texts:paying';

  let { amount, unpaid }: { amount: Money; unpaid: Money } = $props();
  const { deducted, paidBack } = $derived(splitRefund(amount.amount, unpaid.amount));
  const format = (value: number) => money({ ...amount, amount: value });
</script>

<Filled text={t(paidBack ? 'deducting.part' : 'deducting')} sum={format(deducted)} rest={format(paidBack)} />
