<!-- Exchanges tickets for other seats, another performance or another event. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { dayShort, list, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { seatsIn, ticketsIn } from '$admin/shared/desk/places';
  import { type Bands, groupBy, namesOf, type Ticket, withSeasonTypes } from '$admin/shared/orders/ticket-groups';
  import ExchangeFrameDialog from './ExchangeFrameDialog.svelte';
  import { NewHold } from './new-hold.svelte';
  import ExchangeSeatPicker from './ExchangeSeatPicker.svelte';
  import ExchangeShowtimePicker from './ExchangeShowtimePicker.svelte';
  import type { Exchanged } from './settlement.svelte';
  import { t } from 'texts:admin-exchange';

  type Props = {
    order: Schemas['Order'];
    tickets: Ticket[];
    bands: Bands;
    fee: number;
    ondone: (exchanged: Exchanged) => void;
    onclose: () => void;
  };
  let { order, tickets, bands, fee, ondone, onclose }: Props = $props();
  let target: NewHold | undefined = $state();
  const hold = $derived(target?.hold);
  const change = $derived(hold && { tickets: tickets.map(({ id }) => id), holds: [hold.id] });
  const warning = $derived.by(() => {
    if (hold && ticketsIn(hold) !== tickets.length) return t('swap.count', { n: ticketsIn(hold), old: tickets.length });
    return tickets.some(({ holder }) => holder) ? t('swap.transferred') : '';
  });

  const itemOf = (ticket?: Ticket) => order.items.find(({ showtime }) => showtime === ticket?.showtime);
  const zoneOf = (ticket?: Ticket) => itemOf(ticket)?.zone ?? 'UTC';
  const allBands = $derived(withSeasonTypes(bands, order));
  const typeOf = (ticket: Ticket) => namesOf(allBands, ticket).type;
  /** The types that only a subscription has. */
  const keptTypes = $derived(tickets.filter((ticket) => typeOf(ticket) !== namesOf(bands, ticket).type).map(typeOf));
  const describe = (group: Ticket[]) =>
    [
      ...new Set(seatsIn(group.map(({ label }) => label))),
      ...groupBy(group.filter(typeOf), typeOf).map((alike) => `${alike.length} × ${typeOf(alike[0])}`),
    ].join(' · ');

  function choose(proposal?: Schemas['ExchangeProposal']): void {
    target?.release();
    const replaces = { order: order.id, tickets: tickets.map(({ id }) => id) };
    target = proposal && new NewHold(proposal.showtime, proposal.hold ?? undefined, tickets.length, replaces);
  }
  function finish(exchanged: Exchanged): void {
    target?.forget();
    ondone(exchanged);
  }
  onDestroy(() => target?.release());
</script>

<ExchangeFrameDialog
  {order}
  title={t('swap.title', { n: tickets.length })}
  {change}
  {fee}
  {warning}
  isWide
  ondone={finish}
  {onclose}
>
  <div class="stack">
    <h3>{t('swap.old_value')}</h3>
    {#each groupBy(tickets, ({ showtime }) => showtime) as group (group[0].id)}
      {@const [first] = group}
      <p class="old">
        <strong>
          <Exact text="{dayShort(first.starts_at, zoneOf(first))}, {time(first.starts_at, zoneOf(first))}" />
        </strong>
        <span class="small">{itemOf(first)?.title}</span>
        <span class="small"><Exact text={describe(group)} /></span>
      </p>
    {/each}
    {#if tickets.some(({ season_ticket }) => season_ticket)}<p class="small dim">{t('swap.allowance')}</p>{/if}
    <ExchangeShowtimePicker
      order={order.id}
      {tickets}
      zone={zoneOf(tickets[0])}
      chosen={target?.showtime}
      onchoose={choose}
    />
  </div>
  <div class="stack">
    <h3>{t('swap.seats')}</h3>
    {#if keptTypes.length}<p class="note">{t('swap.keeps_type', { names: list([...new Set(keptTypes)]) })}</p>{/if}
    {#if target}{#key target}<ExchangeSeatPicker bind:target oldTypes={tickets.map(typeOf)} />{/key}
    {:else}<p class="dim">{t('swap.seats.hint')}</p>{/if}
  </div>
</ExchangeFrameDialog>

<style>
  .old {
    display: grid;
    padding: var(--s2) var(--s3);
    border-radius: var(--r-control);
    background: var(--soft);
  }
</style>
