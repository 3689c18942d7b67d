<script lang="ts">
  import { date, lastDay, money, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import type { Booking } from './bookings';
  import { t } from 'texts:tickets';

  let { booking }: { booking: Booking } = $props();
  const { href, title, startsAt, zone, giftValue, reference, tickets, status, change, hasChoice } = $derived(booking);
</script>

<div class="booking">
  <span class="day" aria-hidden="true">
    {change === 'postponed' ? '–' : date(startsAt, zone, { day: 'numeric' }).replace(/\D/g, '')}
  </span>
  <div>
    <a {href}>
      {#if giftValue}{t('gift')}, <Exact text={money(giftValue)} />{:else}{title}{/if}
    </a>
    {#if change}<p><span class="tag warn">{t(`find.show.${change}`)}</span></p>{/if}
    {#if hasChoice}<p class="small"><b>{t('find.choose')}</b></p>{/if}
    <p class="small dim">
      {#if change === 'postponed'}{t('find.originally')}{/if}
      {date(startsAt, zone, { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' })},
      <Exact text={time(startsAt, zone)} />{lastDay({ runs_until: booking.runsUntil, zone })}
    </p>
    <!-- The no-break space keeps the row's height while the order loads. -->
    <p class="small">
      {#if reference}
        {#if status}{t(`find.${status}`)} ·{:else if tickets}{t(
            booking.isPass ? 'find.passes' : booking.package ? 'find.season_tickets' : 'find.tickets',
            { n: tickets },
          )} ·{/if}
        {t('find.reference')}
        <strong><Exact text={reference} /></strong>
      {:else if booking.received}{t('find.received')}
      {:else}&nbsp;{/if}
    </p>
  </div>
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M5 12h14m-6-6 6 6-6 6" /></svg>
</div>

<style>
  .booking {
    position: relative;
    display: flex;
    align-items: center;
    gap: var(--s3);
    padding-block: var(--s4);
    border-block-start: 1px solid var(--hair);
  }
  .day {
    min-inline-size: 3.4rem;
    font: 750 2.75rem/1 var(--display);
    letter-spacing: -0.04em;
  }
  .booking div {
    flex: 1;
    min-inline-size: 0;
  }
  p {
    margin: 0;
  }
  strong {
    white-space: nowrap;
  }
  a {
    font-weight: 650;
    text-decoration: none;
  }
  .booking:hover a {
    text-decoration: underline;
  }
  /* The whole row is the link. */
  a::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  @media (max-width: 18em) {
    .booking {
      flex-wrap: wrap;
    }
    .booking div {
      flex-basis: 100%;
      order: 1;
    }
  }
</style>
