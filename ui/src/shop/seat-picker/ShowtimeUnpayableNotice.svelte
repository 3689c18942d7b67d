<!-- Says so if this performance cannot be paid for online. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { dayAndTime } from '$lib/i18n/format';
  import type { PaymentMethod } from '$domain/showtimes/payment-method.svelte';
  import { costsMoney } from '$domain/showtimes/sale';
  import { isTooNear } from '$domain/showtimes/transfer-cut-off';

  let { showtime, payment }: { showtime: Schemas['Showtime']; payment: PaymentMethod } = $props();
  const isLate = $derived(isTooNear(showtime, now(), payment.cutOffDays));
</script>

{#if (payment.isMissing || isLate) && costsMoney(showtime)}
  {#await import('$shop/showtimes/UnpayableNotice.svelte') then { default: Unpayable }}
    <Unpayable dates={isLate ? [dayAndTime(showtime.starts_at, showtime.zone ?? 'UTC')] : []} />
  {/await}
{/if}
