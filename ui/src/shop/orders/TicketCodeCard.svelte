<!-- One ticket on a show's card: its place, its type and its code. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { asAddress } from '$lib/api/pictures';
  import { day, lastDay, time } from '$lib/i18n/format';
  import { t } from 'texts:order';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { inWords, seatNotes } from '$domain/showtimes/rows';
  import type { OpenOrder } from './open-order.svelte';

  type Props = { open: OpenOrder; ticket: Schemas['Ticket']; showtime: Schemas['Showtime']; position?: string };
  let { open, ticket, showtime, position }: Props = $props();
  const { seat, label, holder } = $derived(ticket);
  const zone = $derived(showtime.zone ?? 'UTC');
  const isUsable = $derived(open.isUsable(ticket));
  const code = $derived(isUsable && open.codes[ticket.id]);
  const justIssued = $derived((open.order && open.changes?.justIssued(open.order)) ?? []);
  const isNew = $derived(justIssued.includes(ticket.id));
  const about = $derived([open.typeOf(ticket), ticket.entrance && t('entrance', { name: ticket.entrance })]);
</script>

<div
  class={['pass', { void: !isUsable, door: !!open.ticketId }]}
  role="group"
  aria-label={position}
  data-ticket={ticket.id}
>
  <div class="words">
    <p class="seat">
      <Exact text={seat ? `${seat.section}, ${t('seat.name', { row: seat.row, seat: seat.number })}` : label} />
    </p>
    {#if ticket.name && (!holder || open.ticketId)}<p translate="no" data-name><strong>{ticket.name}</strong></p>{/if}
    {#if about.some(Boolean)}<p class="small dim">{about.filter(Boolean).join(' · ')}</p>{/if}
    {#if seat && seatNotes(seat)}<p class="notes">{seatNotes(seat)}</p>{/if}
    <p class="printed">
      {open.events[ticket.event]?.title}, {day(showtime.starts_at, zone)}, <Exact
        text={time(showtime.starts_at, zone)}
      />{lastDay(showtime)}
    </p>
    {#if ticket.state !== 'valid'}
      <span class="tag warn">{t(ticket.exchanged ? 'ticket.exchanged' : 'ticket.void')}</span>
    {:else if !isUsable}
      <span class="tag warn">{t('ticket.no_entry')}</span>
    {:else if open.changes && justIssued.length && justIssued.length < open.tickets.length}
      <span class={['tag no-print', { ok: isNew }]}>
        {open.changes.t(isNew ? 'change.ticket.new' : 'change.ticket.same')}
      </span>
    {/if}
    {#if ticket.inside_since}
      <span class="tag ok"><Filled text={t('ticket.used')} time={time(ticket.inside_since, zone)} /></span>
    {/if}
    {#if holder}<p class="small">{t('ticket.passed', { name: holder.name })}</p>{/if}
  </div>
  <div class={['code', { blank: !code }]}>
    {#if code}<img src={asAddress(code)} alt={t('ticket.code', { seat: inWords([label])[0] ?? '' })} />{/if}
    <span>{t('ticket.number')} <strong class="num"><Exact text={ticket.number} /></strong></span>
  </div>
  {#if !open.ticketId && isUsable && !holder}
    <a class="button quiet small no-print" href="/t/{ticket.id}">{t('ticket.full')}</a>
  {/if}
</div>

<style>
  .pass {
    display: grid;
    grid-template: auto 1fr auto / minmax(0, 1fr);
    justify-items: center;
    flex: 0 0 100%;
    min-inline-size: 0;
    padding: var(--s1) var(--s3) 0;
    text-align: center;
    scroll-snap-align: center;
    scroll-snap-stop: always;
  }
  p {
    margin: 0 0 var(--s1);
  }
  .seat {
    font: 750 var(--t-l) / 1.15 var(--display);
    letter-spacing: -0.02em;
  }
  .notes {
    font-weight: 650;
  }
  .notes::first-letter {
    text-transform: uppercase;
  }
  .tag {
    margin-block-end: var(--s1);
  }
  /* Scanners need dark on white, also in dark mode. */
  .code {
    grid-row: 1;
    margin-block-end: var(--s3);
    display: grid;
    place-items: center;
    inline-size: min(100%, 15rem);
    padding: var(--s1) var(--s1) var(--s2);
    border-radius: var(--r-control);
    background: #ffffff;
    color: #21141a;
    font-size: var(--t-xs);
    forced-color-adjust: none;
  }
  .code img {
    inline-size: 100%;
    aspect-ratio: 1;
    image-rendering: pixelated;
  }
  .code strong {
    display: inline-block;
  }
  .blank {
    aspect-ratio: 1;
    padding: var(--s4);
    background: var(--soft);
    color: var(--ink-2);
  }
  .door .code {
    inline-size: min(100%, 60vh);
  }
  .void .words {
    color: var(--ink-2);
  }
  .void .code strong {
    text-decoration: line-through;
  }
  .printed {
    display: none;
  }
  @media print {
    .pass {
      padding-block: var(--s4);
      break-inside: avoid;
    }
    .printed {
      display: block;
    }
  }
</style>
