<!-- The card with the next date. Only one season ticket's code is in view, so that a scanner reads the right one. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { asAddress } from '$lib/api/pictures';
  import { dayKey, time } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import type { OpenOrder } from '$shop/orders/open-order.svelte';
  import { posterFile } from '$shop/orders/store-offline';
  import Ask from '$shop/waitlist/Ask.svelte';
  import { save } from '$lib/components/download';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { paperColours } from '$lib/components/paper.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { seatNotes } from '$domain/showtimes/rows';
  import { placesLine, textFor, typeOf, whenOf } from './subscription-text';
  import { type Evening, nextEvening, type SeasonTicket } from './season-showtimes';
  import { t } from 'texts:order+subscriptions';

  type Props = { open: OpenOrder; tickets: SeasonTicket[]; href: string | undefined; now: number };
  let { open, tickets, href, now }: Props = $props();
  const DAY_MS = 86_400_000;
  const work = new Work();
  let chosen = $state('');
  let isAsking = $state(false);
  let replaced = $state('');
  const ticket = $derived(
    tickets.find(({ id }) => id === chosen) ?? tickets.find((one) => nextEvening(one, now)) ?? tickets[0]!,
  );
  const next = $derived(nextEvening(ticket, now));
  const event = $derived(open.events[next?.event ?? '']);
  const doors = $derived(open.showtimes[next?.showtime ?? '']?.doors_at);
  const [light, dark, ink] = $derived(paperColours(event?.images?.[0]));
  const code = $derived(open.codes[ticket.id]);
  const wallets = $derived(open.house?.wallets ?? []);
  const about = $derived([typeOf(ticket, open.house), seatNotes(ticket)].filter(Boolean).join(' · '));

  const givenName = ({ id, pass }: SeasonTicket) =>
    pass ? open.order?.tickets.find((one) => one.season_ticket === id && !one.holder)?.name : undefined;
  /** Standing places have the same label, so they are numbered. */
  const nameOf = (one: SeasonTicket) =>
    givenName(one) ?? (one.area && tickets.length > 1 ? `${one.label} (${tickets.indexOf(one) + 1})` : one.label);
  function howSoon({ starts_at, zone }: Evening): string {
    const days = (Date.parse(dayKey(starts_at, zone)) - Date.parse(dayKey(new Date(now).toISOString(), zone))) / DAY_MS;
    return new Intl.RelativeTimeFormat(language(), { numeric: 'auto' }).format(days || 0, 'day');
  }
  function print(): Promise<void> {
    const url = `/api/v1/season-tickets?order=${ticket.order}`;
    return work.do(() => save(url, { ...open.headers, accept: 'application/pdf' }, `${ticket.package_name}.pdf`));
  }
  async function replace(): Promise<void> {
    const { id } = ticket;
    [isAsking, replaced] = [false, ''];
    await work.do(async () => {
      const request = { params: { path: { season_ticket: id } }, headers: open.headers };
      await given(client.POST('/api/v1/season-tickets/{season_ticket}/card', request));
      open.dropCode(id);
      await open.load();
      replaced = id;
    });
  }
</script>

<div class="torn across tear">
  <div
    class="brief"
    style:--light={light || 'var(--soft)'}
    style:--dark={dark || 'var(--soft)'}
    style:--on-light={ink || '#21141a'}
  >
    <div class="name">
      {#if href}<h3><a {href}>{ticket.package_name}</a></h3>{:else}<h2>{ticket.package_name}</h2>{/if}
      <p class="small">
        {[textFor(ticket, 'season.ticket'), givenName(ticket) ?? ticket.name].filter(Boolean).join(' · ')}
      </p>
    </div>
    {#if next}
      {#if posterFile(event)}<img
          class="poster"
          src={posterFile(event)}
          alt=""
          style:background-color={event?.images?.[0]?.color}
        />{/if}
      <p class="small next" data-next>
        {t('season.next', { when: howSoon(next) })}
        <strong class="title">{next.title}</strong>
        <strong><Exact text={whenOf(next)} /></strong><br />{next.venue_name}
        {#if doors}<br /><Filled text={t('doors.open')} time={time(doors, next.zone)} />{/if}
        {#if next.other_seat}<br /><strong>
            <Filled text={t('season.sits')} seats={placesLine([next])} />
          </strong>{/if}
      </p>
    {:else}<p class="small next">{textFor(ticket, 'season.next.none')}</p>{/if}
  </div>
  <div class="stub">
    {#if tickets.length > 1}
      <div class="chips no-print" role="group" aria-label={textFor(ticket, 'season.card.for')}>
        {#each tickets as one (one.id)}
          <button class="chip" type="button" aria-pressed={one === ticket} onclick={() => (chosen = one.id)}>
            <Exact text={nameOf(one)} />
          </button>
        {/each}
      </div>
    {/if}
    <div class={['code', { blank: !code }]} data-card={ticket.id}>
      {#if code}<img src={asAddress(code)} alt={textFor(ticket, 'season.card.code', { seat: nameOf(ticket) })} />
      {:else if !ticket.card.code}{textFor(ticket, 'season.card.none')}{/if}
    </div>
    <p>
      <strong class="title"><Exact text={placesLine([ticket])} /></strong>
      {#if about}<span class="small">{about}</span>{/if}
    </p>
    {#if next?.status === 'upcoming' && !next.card_admits}
      <p class="note warn small">
        {textFor(ticket, 'season.own.ticket')} <a href="/t/{next.ticket}">{t('season.show', { n: 1 })}</a>
      </p>
    {/if}
    <p class="small dim">
      {textFor(ticket, 'season.card.more')}<br /><Filled
        text={t('order.reference')}
        reference={ticket.booking_reference}
      />
    </p>
  </div>
</div>
{#if ticket.card.code && !open.keptAt}
  <div class="row tools no-print">
    {#if wallets.length}
      {#await import('$shop/wallets/AddToWallet.svelte') then { default: AddToWallet }}
        <AddToWallet ticket={ticket.id} {wallets} headers={open.headers} />
      {/await}
    {/if}
    <button class="button small" type="button" disabled={work.busy} onclick={print}>
      {textFor(ticket, 'season.print', { n: open.seasonTickets.length })}
    </button>
    <button class="button quiet small" type="button" onclick={() => (isAsking = !work.busy)}>
      {textFor(ticket, 'season.lost')}
    </button>
  </div>
{/if}
{#if work.problem}<ProblemBox problem={work.problem} />{/if}
<div role="status">
  {#if replaced === ticket.id}<p class="note good no-print">{textFor(ticket, 'season.lost.done')}</p>{/if}
</div>
{#if isAsking}
  <Ask
    title={textFor(ticket, 'season.lost.ask', { seat: nameOf(ticket) })}
    more={t('season.lost.more')}
    does={textFor(ticket, 'season.lost.do')}
    not={textFor(ticket, 'season.lost.keep')}
    onyes={replace}
    onno={() => (isAsking = false)}
  />
{/if}

<style>
  .torn > .brief {
    --focus: currentColor;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    align-content: center;
    gap: var(--s3) var(--s4);
    padding: var(--s4);
    background: var(--brief, light-dark(var(--light), var(--dark)));
    color: var(--on-brief, light-dark(var(--on-light), #faf0ee));
  }
  .name {
    flex-basis: 100%;
    min-inline-size: 0;
  }
  h2,
  h3 {
    font-size: min(var(--t-xl), 11vw);
  }
  h3 a:not(:hover) {
    text-decoration: none;
  }
  .torn p {
    margin: 0;
    line-height: 1.4;
  }
  .next {
    flex: 1 1 9rem;
    min-inline-size: 0;
  }
  .title {
    display: block;
    font: 750 var(--t-l) / 1.2 var(--display);
    letter-spacing: -0.02em;
  }
  .poster {
    inline-size: 4.5rem;
    aspect-ratio: 4 / 5;
    object-fit: cover;
    border-radius: var(--r-paper);
  }
  .torn > .stub {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: center;
    align-content: center;
    gap: var(--s3);
    padding: var(--s5) var(--s3) var(--s4);
    text-align: center;
  }
  .chips {
    justify-content: center;
  }
  /* Scanners need dark on white, also in dark mode. */
  .code {
    display: grid;
    place-items: center;
    inline-size: min(100%, 15rem);
    aspect-ratio: 1;
    padding: var(--s1);
    border-radius: var(--r-control);
    background: #ffffff;
    forced-color-adjust: none;
  }
  .code img {
    inline-size: 100%;
    image-rendering: pixelated;
  }
  .blank {
    padding: var(--s4);
    background: var(--soft);
    color: var(--ink-2);
    font-size: var(--t-s);
  }
  .tools {
    gap: var(--s2) var(--s4);
    margin-block: var(--s4) var(--s2);
  }
  .tools > :global(p) {
    margin: 0;
  }
  @media (min-width: 56rem) {
    .torn.across {
      grid-template-columns: minmax(0, 1fr) 22rem;
    }
    .torn > .brief {
      gap: var(--s5);
      padding: var(--s5);
    }
    .poster {
      inline-size: 12rem;
    }
  }
  @media print {
    .torn {
      display: block;
      filter: none;
    }
    .torn > .brief {
      background: none;
      color: #000;
    }
  }
</style>
