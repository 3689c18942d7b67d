<!-- Tickets that somebody on a waitlist is offered: what and until when, to be booked or turned down. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { minutes, type Skew } from '$lib/api/clock';
  import { allWaiting, holdToken } from '$lib/api/kept';
  import { rowsOf } from '$domain/showtimes/rows';
  import type { Show } from '$shop/showtimes/show';
  import { client, given } from '$lib/api/client';
  import { type Entry, ofEntry } from '$lib/api/waitlist';
  import { date, dayKey, dayShort, lastDay, list, localZone, money, time } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { printOn } from '$lib/components/paper.svelte';
  import Poster from '$lib/components/Poster.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Ticket from '$shop/showtimes/Ticket.svelte';
  import Title from '$lib/components/Title.svelte';
  import type { Work } from '$lib/components/work.svelte';
  import Ask from './Ask.svelte';
  import OfferTickets from './WaitlistOfferTicketList.svelte';
  import { tell } from 'texts:waitlist';

  type Props = { entry: Entry; hold: Schemas['Hold']; show: Show; skew: Skew; work: Work; ondecline: () => void; onover: () => void };
  let { entry, hold = $bindable(), show, skew, work, ondecline, onover }: Props = $props();
  /** What is spoken when so much is left, in minutes. */
  const SPOKEN = [60, 30, 10, 5, 2, 1];
  const [MINUTE_MS, DAY_MS] = [60_000, 86_400_000];
  const [TICK_MS, ASK_EVERY] = [500, 4];

  const image = $derived(show.event.images?.[0]);
  const zone = $derived(show.showtime.zone ?? 'UTC');
  const starts = $derived(show.showtime.starts_at);
  const rows = $derived(rowsOf(hold.places.map((place) => place.label)));
  const areas = $derived(hold.areas ?? []);
  const count = $derived(hold.places.length + areas.reduce((n, area) => n + area.quantity, 0));
  const heading = $derived(tell(areas.length ? 'offer.tickets' : 'offer.seats', { n: count }));
  printOn('whole', () => image);
  /** At an extra date, to somebody who keeps their place in line for another. */
  const extra = $derived(!!entry.invited_from?.length);

  const token = $derived(entry.offer?.token ?? '');
  const change = (body: Schemas['HoldBody']) => work.do(async () => {
    hold = await given(client.PATCH('/api/v1/holds/{hold}', { params: { path: { hold: hold.id } }, headers: holdToken(token), body }));
    said = tell('offer.changed', { price: money(hold.total) });
  });
  /** The basket must not open with the total from before a change. */
  const book = (event: Event) => work.busy && event.preventDefault();

  let left = $state(0);
  let said = $state('');
  let asking = $state(false);
  const ends = $derived(entry.offer?.expires_at ?? hold.expires_at);
  $effect(() => {
    let [spoken, late] = [Infinity, 0];
    const tick = () => {
      left = skew.until(ends);
      const due = SPOKEN.find((at) => left <= at * MINUTE_MS && spoken > at && left > (at - 0.5) * MINUTE_MS);
      if (due) {
        spoken = due;
        said = tell('left.said', { time: minutes(due * MINUTE_MS) });
      }
      // The cluster's clock decides: it is asked until it says so.
      if (!left && late++ % ASK_EVERY === 0) onover();
    };
    const timer = setInterval(tick, TICK_MS);
    tick();
    return () => clearInterval(timer);
  });

  /** Until when, by the visitor's own clock on the wall. */
  const until = $derived.by(() => {
    const [at, mine] = [ends, localZone];
    const far = Date.parse(at) - Date.parse(entry.now) > 6 * DAY_MS ? ({ day: 'numeric', month: 'long' } as const) : {};
    return dayKey(at, mine) === dayKey(entry.now, mine) ? time(at, mine) : date(at, mine, { weekday: 'long', ...far, hour: 'numeric', minute: '2-digit' });
  });

  /** Other dates of the event that the visitor waits for, as far as the cluster or this browser knows. */
  let others: string[] = $state.raw([]);
  async function findOthers(): Promise<void> {
    const here = allWaiting().filter((one) => one.event === entry.event && one.entry !== entry.id);
    const all = new Map([...(entry.invited_from ?? []), ...here].map((one) => [one.entry, { ...one, token: one.token ?? '' }]));
    const found = await Promise.all([...all.values()].map(async (one) => {
      const { state } = await given(client.GET('/api/v1/waitlist/{entry}', ofEntry(one.entry, one.token)));
      const s = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime: one.showtime } } }));
      return state === 'waiting' ? [s.starts_at] : [];
    }).map((one) => one.catch(() => [])));
    others = found.flat().sort().map((at) => date(at, zone, { weekday: 'long', day: 'numeric', month: 'long' }));
  }
  void findOthers();
</script>

<Title text="{heading}, {show.event.title}" />
<section class="paper">
  <div class="wrap">
    <h1 data-state="offered">{heading}</h1>
    <p class="say"><Filled text={tell(extra ? 'extra.lead' : 'offer.lead', { n: count })} time={until} /></p>
  </div>
</section>
<div class="wrap offer">
  <Ticket across>
    <div class="show" class:pictured={image?.files?.length}>
      {#if image?.files?.length}<Poster image={{ ...image, alt: '' }} sizes="15rem" eager />{/if}
      <h2>{show.event.title}</h2>
      <dl>
        <div><dt>{tell('date')}</dt><dd>{dayShort(starts, zone)}{lastDay(show.showtime)}</dd></div>
        <div><dt>{tell('starts')}</dt><dd><Exact text={time(starts, zone)} /></dd></div>
        {#if show.venue}<div><dt>{tell('venue')}</dt><dd>{show.venue.name}</dd></div>{/if}
        {#each rows as { section, row, seats } (section + row)}
          {#if row}<div><dt><Exact text={section} /></dt><dd><Exact text={tell('row', { row })} /></dd></div><div><dt>{tell('seat', { n: seats.length })}</dt><dd><Exact text={seats.join(', ')} /></dd></div>
          {:else}<div><dt>{tell('seat', { n: 1 })}</dt><dd><Exact text={section} /></dd></div>{/if}
        {/each}
        {#each new Set(areas.map((area) => area.label)) as label (label)}<div><dt><Exact text={label} /></dt><dd>{tell('tickets.n', { n: areas.reduce((n, area) => n + (area.label === label ? area.quantity : 0), 0) })}</dd></div>{/each}
        {#if hold.places.length > 1 && typeof hold.together === 'boolean'}<div><dt>{tell('beside')}</dt><dd>{say(hold.together ? 'yes' : 'no')}</dd></div>{/if}
      </dl>
      <div class="who">
        <OfferTickets {hold} busy={work.busy} onchange={change} />
        {#if work.problem}<ProblemBox problem={work.problem} />{/if}
      </div>
    </div>
    {#snippet stub()}
      <div class="stub">
        <div role="timer" aria-live="off"><span class="small dim">{tell('left')}</span><br /><span class="clock-big">{#if left > 2 * DAY_MS}{tell('left.days', { n: Math.floor(left / DAY_MS) })}{:else}<Exact text={minutes(left)} />{/if}</span></div>
        <a class="button main wide" href="/basket#{hold.id}={token}" onclick={book}>{#if hold.total.amount}<Filled text={tell('book')} price={money(hold.total, true)} />{:else}{tell('book.free')}{/if}</a>
        <button class="button quiet small" type="button" disabled={work.busy} onclick={() => (asking = true)}>{tell('decline')}</button>
      </div>
    {/snippet}
  </Ticket>
  {#if others.length}<p class="dim after"><Filled text={tell('others')} dates={list(others)} /></p>{/if}
</div>
{#if asking}<Ask title={tell('decline.ask')} more={tell(extra ? 'extra.decline' : 'decline.more')} does={tell('decline.do')} not={tell('decline.not')} onyes={() => { asking = false; ondecline(); }} onno={() => (asking = false)} />{/if}
<p class="vh" role="status" aria-live="polite" data-said>{said}</p>

<style>
  section .wrap { padding-block: var(--s5) var(--s9); }
  h1 { font-size: var(--t-3xl); font-weight: 800; line-height: 0.95; letter-spacing: -0.045em; }
  .say { margin-block-start: var(--s4); }
  .offer { margin-block-start: calc(-1 * var(--s8)); padding-block-end: var(--s7); }
  .show { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s5); align-content: space-between; }
  .show h2 { font-size: var(--t-2xl); line-height: 1; letter-spacing: -0.035em; }
  .show :global(.poster) { display: none; }
  dl { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, max(6.5rem, 28%)), 1fr)); gap: var(--s4); }
  dt { font-size: var(--t-xs); color: var(--ink-2); }
  dd { font: 700 var(--t-l)/1.2 var(--display); }
  .stub { display: grid; justify-items: center; align-content: center; gap: var(--s3); text-align: center; block-size: 100%; }
  .clock-big { font: 750 var(--t-2xl)/1 var(--display); font-variant-numeric: tabular-nums; }
  .after { margin-block-start: var(--s5); }
  @media (min-width: 56rem) {
    .show { padding: var(--s6); block-size: 100%; min-block-size: 18rem; }
    .show.pictured { grid-template: 'art title' auto 'art facts' 1fr 'art who' auto / 15rem minmax(0, 1fr); gap: var(--s5) var(--s6); padding: 0; }
    .pictured :global(.poster) { display: block; grid-area: art; inline-size: 100%; block-size: 100%; min-block-size: 18rem; object-fit: contain; }
    .pictured h2 { margin: var(--s6) var(--s5) 0 0; }
    .pictured dl { align-self: end; margin-inline-end: var(--s5); }
    .pictured .who { margin: 0 var(--s5) var(--s6) 0; }
    .stub { min-inline-size: 15rem; }
  }
</style>
