<!-- What cancelling tickets for `amount` does to an order with an unpaid invoice. -->
<script lang="ts">
  import { type Money, money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { splitRefund } from '$domain/payments/cancellation';
  import { t } from 'texts:admin-orders';

  let { amount, unpaid }: { amount: Money; unpaid: Money } = $props();
  const { deducted, paidBack, left } = $derived(splitRefund(amount.amount, unpaid.amount));
  const format = (value: number) => money({ ...amount, amount: value });
</script>

<p data-preview>
  <strong><Filled text={t('owed.effect.deducted')} amount={format(deducted)} /></strong><br />
  {#if paidBack}
    <strong><Filled text={t('owed.effect.paid_back')} amount={format(paidBack)} /></strong>
  {:else}
    <Filled text={t(left ? 'owed.effect.left' : 'owed.effect.settled')} amount={format(left)} />
  {/if}
</p>
