<!-- A subscription's plan, with the subscribers' seats ticked. A click on one says whose it is. -->
<script lang="ts">
  import '$domain/seat-map/seats.css';
  import Exact from '$lib/components/Exact.svelte';
  import type { House } from '$domain/seat-map/house';
  import SeatMap from '$domain/seat-map/SeatMap.svelte';
  import SeatLegend from '$admin/shared/showtimes/SeatLegend.svelte';
  import type { LiveSubscription } from './live-seats.svelte';
  import type { SeasonTicket } from '$admin/shared/subscriptions/subscription';
  import { t } from 'texts:admin-subscriptions';

  let { live, house, tickets }: { live: LiveSubscription; house: House; tickets: SeasonTicket[] } = $props();
  const byPlace = $derived(new Map(tickets.map((ticket) => [ticket.place, ticket])));
  const mine = $derived(new Set(house.ids.flatMap((id, seat) => (byPlace.has(id) ? seat : []))));
  let clicked = $state(-1);
  const holder = $derived(byPlace.get(house.ids[clicked] ?? ''));

  // The canvas only redraws seats that it is told about.
  $effect(() => {
    for (const seat of mine) live.map?.touch(seat);
  });
</script>

<div class="in">
  <SeatMap
    bind:this={live.map}
    {house}
    {mine}
    shows={() => true}
    status={live.status}
    any
    ontoggle={(seat) => (clicked = seat)}
    onsection={() => undefined}
  />
  <SeatLegend
    labels={{
      selected: t('subs.legend.subscriber'),
      free: t('subs.legend.free'),
      sold: t('subs.legend.sold'),
    }}
  />
</div>
<footer role="status">
  {#if holder}
    <strong><Exact text={holder.label} /></strong>: {holder.name} ·
    <a href="/admin/order/{holder.order}"><Exact text={holder.booking_reference} /></a>
  {:else}<span class="dim">{t('subs.plan.hint')}</span>{/if}
</footer>

<style>
  .in :global(.map) {
    block-size: clamp(18rem, 100vh - 24rem, 44rem);
  }
</style>
