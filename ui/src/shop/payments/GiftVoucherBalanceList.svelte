<!-- What is left of the credit and the gift vouchers that paid for an order. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { t } from 'texts:base';
  import Exact from '$lib/components/Exact.svelte';
  import CreditLeftNotice from './CreditLeftNotice.svelte';

  let { order }: { order: Schemas['Order'] } = $props();
  /** A refund that went back to a voucher has its balance beside it. */
  const isShownWithRefund = (code: string) =>
    order.refunds.some(({ credited }) => credited?.some((one) => one.code === code));
  // A code that starts with an ellipsis is hidden, because it may be somebody else's.
  const codes = $derived(
    order.payments
      .flatMap(({ kind, state, reference }) => (kind === 'gift' && state === 'captured' && reference) || [])
      .filter((code, n, all) => all.indexOf(code) === n && !code.startsWith('…') && !isShownWithRefund(code)),
  );
</script>

{#each codes as code (code)}
  <CreditLeftNotice {order} {code}>
    <div class="small dim">{t('gift')} <Exact text={code} /></div>
  </CreditLeftNotice>
{/each}
