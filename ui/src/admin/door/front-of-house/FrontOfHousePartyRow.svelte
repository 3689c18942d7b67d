<!-- An order or a reservation in one list of the sheet. -->
<script lang="ts">
  import { dayShort, money, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import PhoneLink from '$admin/door/calls/PhoneLink.svelte';
  import { seatsIn } from '$admin/shared/desk/places';
  import type { Shown } from '$admin/shared/showtimes/programme';
  import { may } from '$admin/shared/session/session.svelte';
  import TicketHandOverButton from './TicketHandOverButton.svelte';
  import type { ListName, Party } from './sheet-search';
  import { t } from 'texts:admin-front-of-house';

  type Props = { party: Party; list: ListName; shown: Shown; onchange: () => Promise<void> };
  let { party, list, shown, onchange }: Props = $props();
  const name = $derived(party.name || t('foh.nameless'));
  const spaces = $derived(party.wheelchair_spaces);
  const needs = $derived([
    spaces.length && t('foh.wheelchair', { n: spaces.length, places: seatsIn(spaces).join(' · ') }),
    party.companions && t('foh.companions', { n: party.companions }),
    party.access_needs,
  ]);
  const counts = $derived([
    t('foh.tickets', { n: party.tickets }),
    party.comps && t('foh.free_tickets', { n: party.comps }),
    party.came && t('foh.arrived', { n: party.came }),
  ]);
  const remarks = $derived([party.reason, party.note].filter(Boolean).join(' · '));
  const isTicked = $derived(list === 'pickups' ? party.pickup === 'collected' : party.came === party.tickets);
</script>

<li data-party={party.order ?? party.reservation}>
  <span class="box" aria-hidden="true">{isTicked ? '✓' : ''}</span>
  <div class="who">
    <strong>{name}</strong>
    <span class="row small">
      {#if party.booking_reference && may('orders')}
        <a href="/admin/order/{party.order}"><Exact text={party.booking_reference} /></a>
      {:else if party.booking_reference}<Exact text={party.booking_reference} />{/if}
      {#if party.phone}<PhoneLink typed={party.phone} />{/if}
    </span>
  </div>
  <div class="what">
    <span><Exact text={seatsIn(party.places).join(' · ')} /></span>
    {#if list === 'access'}<strong>{needs.filter(Boolean).join(' · ')}</strong>{/if}
    <span class="small dim">{counts.filter(Boolean).join(' · ')}</span>
    {#if remarks}<span class="small">{remarks}</span>{/if}
  </div>
  <div class="next">
    {#if party.to_pay?.amount}<strong><Filled text={t('foh.to_pay')} amount={money(party.to_pay)} /></strong>{/if}
    {#if party.held_until}
      {const when = $derived(`${dayShort(party.held_until, shown.zone)}, ${time(party.held_until, shown.zone)}`)}
      <span class="small dim"><Filled text={t('foh.held')} {when} /></span>
    {/if}
    {#if list === 'pickups' && party.order}
      <TicketHandOverButton order={party.order} {name} isCollected={isTicked} {onchange} />
    {:else if list === 'reservations' && may('sell')}
      <a
        class="button no-print"
        href="/admin/desk/{shown.showtime.id}?collect={party.reservation}"
        aria-label="{t('foh.take_payment')}: {name}"
      >
        {t('foh.take_payment')}
      </a>
    {/if}
  </div>
</li>

<style>
  li {
    flex-wrap: wrap;
    row-gap: var(--s1);
  }
  div {
    display: grid;
    justify-items: start;
    min-inline-size: 0;
    overflow-wrap: anywhere;
  }
  .who {
    flex: 2 1 10rem;
  }
  .who .row {
    row-gap: 0;
  }
  .who a {
    align-content: center;
    min-block-size: 1.5rem;
  }
  .what {
    flex: 3 1 13rem;
  }
  .next {
    flex: 0 1 11rem;
  }
  .box {
    display: none;
  }
  @media screen and (max-width: 40em) {
    .next {
      flex-basis: auto;
    }
    .next:not(:has(*)) {
      display: none;
    }
  }
  @media print {
    .who {
      flex: 0 0 62mm;
    }
    .who :global(a) {
      min-block-size: 0;
    }
    .next:not(:has(*)) {
      display: none;
    }
    .box {
      display: grid;
      flex: none;
      place-content: center;
      inline-size: 4mm;
      block-size: 4mm;
      margin-inline-end: 1mm;
      border: 1px solid;
    }
  }
</style>
