<!-- Links to the orders with a transfer that staff recorded and no statement has shown. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import type { Month } from './months';

  let { month }: { month: Month } = $props();
</script>

<ul class="plain small">
  {#each month.unconfirmed_transfers ?? [] as { order, booking_reference: reference, amount }, nth (nth)}
    <li><a href="/admin/order/{order}"><Exact text="{reference ?? order} · {money(amount)}" /></a></li>
  {/each}
</ul>

<style>
  ul {
    max-block-size: 10rem;
    overflow-y: auto;
    overflow-wrap: anywhere;
  }
  a {
    display: inline-block;
    padding-block: var(--s1);
  }
</style>
