<!-- The exchanges of an order and the tickets that were added to it, each with what was paid or returned for it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { day, dayAndTime, money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { describe, unsigned } from './places';
  import { t } from 'texts:exchange';

  let { order, zone }: { order: Schemas['Order']; zone: string } = $props();

  function summary(ids: string[]): string {
    const performances = new Map(order.items.map((item) => [item.showtime, item]));
    const lines = [...performances.values()].flatMap(({ showtime, title, starts_at, zone }) => {
      const tickets = order.tickets.filter((ticket) => ticket.showtime === showtime && ids.includes(ticket.id));
      return tickets.length ? `${title}, ${dayAndTime(starts_at, zone)} · ${describe(tickets)}` : [];
    });
    return lines.join('; ');
  }
</script>

<h2 class="rule">
  {t(order.exchanges?.every(({ tickets }) => tickets.length) ? 'change.history' : 'change.history.all')}
</h2>
<ul class="plain stack small" data-exchanges>
  {#each order.exchanges ?? [] as { id, at, tickets, new_tickets, difference } (id)}
    {const [before, after] = $derived([summary(tickets), summary(new_tickets)])}
    <li>
      <strong>{day(at, zone)}</strong><br />
      {#if before && before !== after}<span class="dim">{t('change.was')} <Exact text={before} /></span><br />{/if}
      {t(!before ? 'change.added' : before === after ? 'change.retyped' : 'change.now')}
      <Exact text={after} />
      {#if difference.amount}
        <br /><Filled
          text={t(difference.amount > 0 ? 'change.paid' : 'change.returned')}
          sum={money(unsigned(difference))}
        />
      {/if}
    </li>
  {/each}
</ul>
