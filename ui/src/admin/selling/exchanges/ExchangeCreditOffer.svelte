<!-- Offers the credit of an order's customer for the difference of an exchange. -->
<script lang="ts">
  import { problemOf } from '$lib/api/problem';
  import { readCustomer } from '$admin/shared/customers/customer';
  import UseCreditButton from '$admin/customers/records/UseCreditButton.svelte';
  import type { Payment } from '$admin/shared/tenders/payment.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';

  let { id, payment, onused }: { id: string; payment: Payment; onused: () => void } = $props();
  const reading = $derived(readCustomer(id));
</script>

{#await reading then customer}
  <UseCreditButton {customer} {payment} {onused} />
{:catch error}
  <Refusal problem={problemOf(error)} />
{/await}
