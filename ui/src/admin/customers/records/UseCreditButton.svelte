<!-- Offers a customer's credit before the other ways to pay. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { creditParts } from '$admin/shared/tenders/credit';
  import type { Payment } from '$admin/shared/tenders/payment.svelte';
  import type { Profile } from '$admin/shared/customers/customer';
  import { t } from 'texts:admin-customers';

  let { customer, payment, onused }: { customer: Profile; payment: Payment; onused: () => void } = $props();
  const parts = $derived(creditParts(customer.credit, payment.terms.due(), payment.parts));
  const amount = $derived(parts.reduce((sum, part) => sum + part.amount, 0));

  function use(): void {
    payment.credit = [...payment.credit, ...parts.map(({ reference }) => reference)];
    payment.parts = [...payment.parts, ...parts];
    payment.splitting = false;
    // A code that was typed by hand may be one of these.
    if (payment.way === 'gift') payment.choose('card');
    onused();
  }
</script>

{#if amount && payment.ways.includes('gift') && payment.way !== 'free'}
  <button class="button wide" type="button" onclick={use}>
    <span><Filled text={t('cus.credit.use')} amount={money({ amount, currency: payment.currency })} /></span>
  </button>
{/if}
