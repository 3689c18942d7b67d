<!-- Other ticket types for the same seats. Nothing has to be held. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { store, stored, visit } from '$lib/api/storage';
  import type { Booking } from './booking';
  import ExchangeConfirmForm from './ExchangeConfirmForm.svelte';
  import { hiddenTickets } from './hidden-types';
  import type { Place } from './places';
  import ExchangeReviewCard from './ExchangeReviewCard.svelte';
  import { attributesOf, keepsSpace } from './wheelchair-spaces';
  import ExchangeTicketTypeFields from './ExchangeTicketTypeFields.svelte';
  import { t } from 'texts:exchange';

  let { booking }: { booking: Booking } = $props();
  const { showtime, event, tickets } = $derived(booking);
  const key = untrack(() => `usher.exchange.types.${booking.order.id}.${booking.order.exchanges?.length ?? 0}`);
  let chosen: Record<string, Place['ticket_type']> = $state.raw(stored(key, {}, visit));
  const places = $derived(
    tickets.map((one) => ({
      ...one,
      attributes: attributesOf(booking.order, one),
      ticket_type: chosen[one.id] ?? one.ticket_type,
    })),
  );
  const changes = $derived(
    places.flatMap(({ id, ticket_type }, n) =>
      ticket_type && ticket_type !== tickets[n]?.ticket_type ? { ticket: id, ticket_type } : [],
    ),
  );
  function choose(changed: Place[]): void {
    chosen = Object.fromEntries(tickets.map(({ id }, n) => [id, changed[n]?.ticket_type]));
    store(key, chosen, visit);
  }
</script>

<ExchangeReviewCard {booking} show={{ showtime, event, venue: undefined }}>
  <ExchangeTicketTypeFields
    {showtime}
    {places}
    hasSpace={booking.spaces > 0 || keepsSpace(booking, showtime.id)}
    hidden={hiddenTickets(booking)}
    onchange={choose}
  />
  {#snippet stub()}
    {#if changes.length}<ExchangeConfirmForm
        {booking}
        {event}
        {showtime}
        body={{ tickets: [], holds: [], ticket_types: changes }}
      />
    {:else}<p class="dim">{t('change.types.hint')}</p>{/if}
  {/snippet}
</ExchangeReviewCard>
