<!-- Names the dates that keep a basket from being paid for. A free date that is too near rules out a transfer too. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import { dayAndTime } from '$lib/i18n/format';
  import { PaymentMethod } from '$domain/showtimes/payment-method.svelte';
  import { zone } from '$domain/showtimes/sale';
  import UnpayableNotice from '$shop/showtimes/UnpayableNotice.svelte';
  import type { Line } from './contents.svelte';

  let { lines }: { lines: Line[] } = $props();
  const DAY_MS = 86_400_000;
  const payment = new PaymentMethod();
  const organization = $derived(lines[0]?.show.event.organization ?? '');
  const loading = $derived(payment.load(organization));
  const dates = $derived(
    lines
      .filter(
        ({ show }) => payment.cutOffDays && Date.parse(show.showtime.starts_at) < now() + payment.cutOffDays * DAY_MS,
      )
      .map(({ title, show: { showtime } }) => `${title} (${dayAndTime(showtime.starts_at, zone(showtime))})`),
  );
</script>

{#await loading then}<UnpayableNotice {dates} hasRest={dates.length < lines.length} />{/await}
