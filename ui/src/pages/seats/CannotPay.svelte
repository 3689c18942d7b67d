<!-- Says so if this performance cannot be paid for online. -->
<script lang="ts">
  import type { Schemas } from '../../api/client';
  import { now } from '../../api/now.svelte';
  import { dayAndTime } from '../../i18n/format';
  import type { PaymentMethod } from '../../show/payment-method.svelte';
  import { costsMoney } from '../../show/sale';
  import { isTooNear } from '../../show/too-near';

  let { showtime, payment }: { showtime: Schemas['Showtime']; payment: PaymentMethod } = $props();
  const isLate = $derived(isTooNear(showtime, now(), payment.cutOffDays));
</script>

{#if (payment.isMissing || isLate) && costsMoney(showtime)}
  {#await import('../../show/Unpayable.svelte') then { default: Unpayable }}
    <Unpayable dates={isLate ? [dayAndTime(showtime.starts_at, showtime.zone ?? 'UTC')] : []} />
  {/await}
{/if}
