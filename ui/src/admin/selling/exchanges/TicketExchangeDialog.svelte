<!-- Exchanges tickets for other seats, another performance or another event, or adds some to an order. -->
<script lang="ts">
  import { onDestroy, onMount } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { dayShort, list, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { placesIn, ticketsIn } from '$admin/shared/desk/places';
  import {
    type Bands,
    groupBy,
    namesOf,
    placesOf,
    type Ticket,
    withSeasonTypes,
  } from '$admin/shared/orders/ticket-groups';
  import ExchangeFrameDialog from './ExchangeFrameDialog.svelte';
  import { NewHold } from './new-hold.svelte';
  import ExchangeSeatPicker from './ExchangeSeatPicker.svelte';
  import ExchangeShowtimePicker from './ExchangeShowtimePicker.svelte';
  import { describeTickets } from './places';
  import type { Exchanged } from './settlement.svelte';
  import { t } from 'texts:admin-exchange';

  type Props = {
    order: Schemas['Order'];
    /** The tickets to exchange, or those that the added ones join. */
    tickets: Ticket[];
    isAddition?: boolean;
    bands: Bands;
    fee?: number;
    ondone: (exchanged: Exchanged) => void;
    onclose: () => void;
  };
  let { order, tickets, isAddition = false, bands, fee = 0, ondone, onclose }: Props = $props();
  let target: NewHold | undefined = $state();
  const hold = $derived(target?.hold);
  const change = $derived(hold && { tickets: isAddition ? [] : tickets.map(({ id }) => id), holds: [hold.id] });
  const warning = $derived.by(() => {
    if (isAddition) return '';
    if (hold && ticketsIn(hold) !== tickets.length) return t('swap.count', { n: ticketsIn(hold), old: tickets.length });
    return tickets.some(({ holder }) => holder) ? t('swap.transferred') : '';
  });

  const itemOf = (ticket?: Ticket) => order.items.find(({ showtime }) => showtime === ticket?.showtime);
  const zoneOf = (ticket?: Ticket) => itemOf(ticket)?.zone ?? 'UTC';
  const allBands = $derived(withSeasonTypes(bands, order));
  const typeOf = (ticket: Ticket) => namesOf(allBands, ticket).type;
  /** The types that only a subscription has. */
  const keptTypes = $derived(tickets.filter((ticket) => typeOf(ticket) !== namesOf(bands, ticket).type).map(typeOf));

  const here = $derived(tickets.filter(({ showtime }) => showtime === target?.showtime));
  const ownSeats = $derived(placesIn([placesOf(here.filter(({ place }) => place))]));
  const commonest = $derived(
    groupBy(here, ({ ticket_type }) => ticket_type).toSorted((a, b) => b.length - a.length)[0] ?? [],
  );

  function choose(proposal?: Schemas['ExchangeProposal']): void {
    target?.release();
    const replaces = { order: order.id, tickets: tickets.map(({ id }) => id) };
    target = proposal && new NewHold(proposal.showtime, proposal.hold ?? undefined, tickets.length, { replaces });
  }
  function addAt(showtime: string): void {
    target?.release();
    target = new NewHold(showtime, undefined, 0, { customer: order.customer });
  }
  onMount(() => {
    if (isAddition && tickets[0]) addAt(tickets[0].showtime);
  });
  function finish(exchanged: Exchanged): void {
    target?.forget();
    ondone(exchanged);
  }
  onDestroy(() => target?.release());
</script>

<ExchangeFrameDialog
  {order}
  title={isAddition ? t('swap.add.do') : t('swap.title', { n: tickets.length })}
  {isAddition}
  {change}
  {fee}
  {warning}
  isWide
  hasPicked={!!target && !target.isProposal}
  ondone={finish}
  {onclose}
>
  <div class="stack">
    <h3>{t(isAddition ? 'swap.add.booked' : 'swap.old_value')}</h3>
    {#each groupBy(tickets, ({ showtime }) => showtime) as group (group[0].id)}
      {const [first] = $derived(group)}
      <p class="old">
        <strong>
          <Exact text="{dayShort(first.starts_at, zoneOf(first))}, {time(first.starts_at, zoneOf(first))}" />
        </strong>
        <span class="small">{itemOf(first)?.title}</span>
        <span class="small"><Exact text={describeTickets(group, typeOf)} /></span>
      </p>
      {#if isAddition && group.length < tickets.length}
        <label class="check">
          <input
            type="radio"
            name="performance"
            checked={first.showtime === target?.showtime}
            onchange={() => addAt(first.showtime)}
          />
          <span>
            <Filled
              text={t('swap.add.here')}
              when="{dayShort(first.starts_at, zoneOf(first))}, {time(first.starts_at, zoneOf(first))}"
            />
          </span>
        </label>
      {/if}
    {/each}
    {#if tickets.some(({ season_ticket }) => season_ticket)}<p class="small dim">{t('swap.allowance')}</p>{/if}
    {#if isAddition}<p class="small dim">{t('swap.add.terms')}</p>{:else}
      <ExchangeShowtimePicker
        order={order.id}
        {tickets}
        zone={zoneOf(tickets[0])}
        chosen={target?.showtime}
        onchoose={choose}
      />{/if}
  </div>
  <div class="stack">
    <h3>{t('swap.seats')}</h3>
    {#if keptTypes.length}<p class="note">{t('swap.keeps_type', { names: list([...new Set(keptTypes)]) })}</p>{/if}
    {#if ownSeats}<p class="small"><Filled text={t('swap.seats.own')} places={ownSeats} /></p>{/if}
    {#if target}{#key target}<ExchangeSeatPicker
          bind:target
          oldTypes={(isAddition ? commonest : tickets).map(typeOf)}
          like={isAddition ? commonest : undefined}
        />{/key}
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
