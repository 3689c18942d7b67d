<!-- Offers the credit of an order's customer for the difference of an exchange. -->
<script lang="ts">
  import { problemOf } from '../../api/problem';
  import { readCustomer } from '../customers/customer';
  import UseCredit from '../customers/UseCredit.svelte';
  import type { Payment } from '../paying/payment.svelte';
  import Refusal from '../Refusal.svelte';

  let { id, payment, onused }: { id: string; payment: Payment; onused: () => void } = $props();
  const reading = $derived(readCustomer(id));
</script>

{#await reading then customer}
  <UseCredit {customer} {payment} {onused} />
{:catch error}
  <Refusal problem={problemOf(error)} />
{/await}
