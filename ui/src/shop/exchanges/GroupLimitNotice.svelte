<!-- The ways on for a buyer who has more tickets than a performance sells at once. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { brand } from '$lib/components/brand.svelte';
  import type { Booking } from './booking';
  import { mostAtOnce } from './limits';
  import { t } from 'texts:exchange';

  let { booking, showtime }: { booking: Booking; showtime: Schemas['Showtime'] } = $props();
  const n = $derived(mostAtOnce(showtime));
  const all = $derived(booking.tickets.length);
  const perBuyer = $derived(showtime.max_places_per_buyer ?? Infinity);
  const email = $derived(brand()?.email);

  function untickRest(): void {
    const { tickets, draft } = booking;
    for (const { id } of tickets.slice(n)) draft.tick(id, false);
    // The button is about to disappear.
    document.getElementById('change-some')?.focus();
  }
</script>

<div class="note warn">
  <h2>{t('change.group', { n })}</h2>
  <p>
    {#if all > perBuyer}{t('change.group.buyer', { max: perBuyer, all })}
    {:else if booking.exchangesMax < Math.ceil(all / n)}{t('change.group.desk', { all })}
    {:else}{t('change.group.more', { all })}{/if}
    {#if booking.exchangesMax < Infinity}{t('change.group.counts', { n: booking.exchangesMax })}{/if}
  </p>
  <p class="row">
    <button class="button" type="button" onclick={untickRest}>{t('change.group.first', { n })}</button>
    {#if email}
      <a class="button quiet" href="mailto:{email}?subject={booking.order.booking_reference}">
        {t('change.group.mail')}
      </a>
    {/if}
  </p>
</div>
