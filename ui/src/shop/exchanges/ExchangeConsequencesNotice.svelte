<!-- What an exchange means for later refunds and exchanges. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { dayAndTime } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import type { Booking } from './booking';
  import { refundDeadline } from './limits';
  import { t } from 'texts:exchange';

  let { booking, event, showtime }: { booking: Booking; event: Schemas['Event']; showtime: Schemas['Showtime'] } =
    $props();
  const { order, tickets, options, exchangesMax, showtime: old } = $derived(booking);
  const refunds = $derived(tickets.map(({ id }) => options[id]?.refund));
  const isCalledOff = $derived(old.state === 'cancelled' || old.state === 'postponed');
  const deadline = $derived(refundDeadline(isCalledOff ? [] : refunds, event.refunds, showtime.starts_at));
  const isInherited = $derived(deadline < refundDeadline([], event.refunds, showtime.starts_at));
  // The order does not say which of its exchanges count towards the limit.
  const mayBeLast = $derived((order.exchanges?.length ?? 0) + 1 >= exchangesMax);
</script>

{#if showtime.id !== old.id && (event.refunds || refunds.some(Boolean))}
  <p class="small">
    {#if deadline > now()}
      <Filled
        text={t(isInherited ? 'change.refunds.same' : 'change.refunds.until')}
        when={dayAndTime(new Date(deadline).toISOString(), showtime.zone ?? 'UTC')}
      />
    {:else}{t('change.refunds.none')}{/if}
  </p>
{/if}
{#if mayBeLast}<p class="small">{t('change.last', { n: exchangesMax })}</p>{/if}
{#if booking.isLastOfSeason}<p class="small">{t('change.last.season')}</p>{/if}

<style>
  p {
    margin-block: var(--s2) 0;
  }
</style>
