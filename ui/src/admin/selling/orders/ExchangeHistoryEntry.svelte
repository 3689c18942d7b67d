<!-- What an exchange changed, for the order's history. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { dayShort, money, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { signedIn } from '$admin/kit/money/format';
  import { placesIn } from '$admin/shared/desk/places';
  import { type Bands, groupBy, namesOf, placesOf } from '$admin/shared/orders/ticket-groups';
  import { t } from 'texts:admin-orders';

  let { order, id, bands }: { order: Schemas['Order']; id: string; bands: Bands } = $props();
  const exchange = $derived(order.exchanges?.find((one) => one.id === id));

  function describe(ids: string[]): string {
    const tickets = order.tickets.filter((ticket) => ids.includes(ticket.id));
    const performances = groupBy(tickets, ({ showtime }) => showtime).map((group) => {
      const [{ showtime, starts_at: start }] = group;
      const zone = order.items.find((item) => item.showtime === showtime)?.zone ?? 'UTC';
      const types = [...new Set(group.map((ticket) => namesOf(bands, ticket).type))].filter(Boolean).join(', ');
      return [`${dayShort(start, zone)}, ${time(start, zone)}`, placesIn([placesOf(group)]), types]
        .filter(Boolean)
        .join(' · ');
    });
    return performances.join('; ');
  }
</script>

{#if exchange && !exchange.tickets.length}
  <br /><Exact text={describe(exchange.new_tickets)} />
  <br /><Filled text={t('order.added.price')} amount={money(exchange.difference)} />
{:else if exchange}
  {const { difference, fee } = $derived(exchange)}
  <br /><Exact text={describe(exchange.tickets)} />
  <br />→ <Exact text={describe(exchange.new_tickets)} />
  <br /><Filled
    text={t(fee.amount ? 'order.exchange.with_fee' : 'order.exchange.difference')}
    amount={signedIn(difference.currency)(difference.amount)}
    fee={money(fee)}
  />
{/if}
