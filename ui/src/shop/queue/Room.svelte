<!-- The waiting room: a countdown before the opening, then the people ahead, and then on to the seats. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { minutes } from '$lib/api/clock';
  import { queued } from '$lib/api/kept';
  import { now } from '$lib/api/now.svelte';
  import { itemFor } from '$shop/basket/store.svelte';
  import { date, lastDay, money, time } from '$lib/i18n/format';
  import { language, say } from '$lib/i18n/words.svelte';
  import type { Access } from '$shop/memberships/access.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { printOn } from '$lib/components/paper.svelte';
  import Poster from '$lib/components/Poster.svelte';
  import Title from '$lib/components/Title.svelte';
  import { go, here, rename } from '$lib/navigation/router.svelte';
  import { lowest } from '$domain/showtimes/sale';
  import type { Show } from '$shop/showtimes/show';
  import ByMail from './ByMail.svelte';
  import Options from './Options.svelte';
  import { Place } from './place.svelte';
  import { tell } from 'texts:queue';

  let { show }: { show: Show } = $props();
  /** Screen readers hear the count at most this often. */
  const TOLD_EVERY_MS = 60_000;
  const DAY_MS = 86_400_000;

  // The page is made anew for each showtime.
  const { showtime, event, venue } = untrack(() => show);
  const [id, zone, image] = [showtime.id, showtime.zone ?? 'UTC', event.images?.[0]];
  /** Whoever queues in order to exchange tickets goes back to their order. */
  const then = new URLSearchParams(here.query).get('then');
  const seatsLink = $derived(then?.startsWith('/o/') ? then : `/s/${id}`);
  const place = new Place(id, { ticket: /^#(uqt_[\w-]+)/.exec(here.hash)?.[1], pass: new URLSearchParams(here.query).get('pass') ?? undefined });
  printOn('whole', () => image);
  let members: { access: Access; AtQueue: typeof import('$shop/memberships/queue-page-parts').AtQueue } | undefined = $state.raw();

  async function loadPresale(): Promise<void> {
    const code = showtime.presales?.length ? await import('$shop/memberships/queue-page-parts').catch(() => undefined) : undefined;
    if (!code) return;
    const access = new code.Access(showtime);
    // Nobody can queue on the strength of a membership that they have yet to buy.
    access.choose({ joining: '' });
    await access.load();
    members = { access, AtQueue: code.AtQueue };
  }
  function ask(): Promise<void> {
    place.presale = { from: members?.access.from, code: members?.access.chosen.code };
    return place.ask();
  }
  onMount(() => {
    // Whoever shares the page's address must not give their place away with it.
    void loadPresale().then(ask).then(() => here.path === `/q/${id}` && place.queue?.ticket && rename(here.path + (then ? here.query : '')));
    return () => place.stop();
  });

  const price = lowest(showtime);
  /** Seats that were held during the turn can still be bought. */
  const held = $derived(now() ? itemFor(id) : undefined);

  const queue = $derived(place.queue);
  const ticket = $derived(queue?.ticket);
  const stage = $derived.by(() => {
    if (!queue) return 'joining';
    if (['early', 'sold_out', 'closed'].includes(queue.state)) return queue.state as 'early' | 'sold_out' | 'closed';
    if (place.refusal && (!ticket || ticket.state === 'lapsed')) return 'refused';
    return ticket?.state ?? 'joining';
  });
  const count = (value: number) => new Intl.NumberFormat(language()).format(value);
  /** Depends on `now` to run each second. */
  const left = (at: string | null | undefined) => (at && now() ? place.skew.until(at) : 0);
  const when = (at: string | null | undefined) => (!at ? '' : tell(left(at) < DAY_MS / 2 ? 'room.at' : 'room.on', { day: date(at, zone, { weekday: 'long', day: 'numeric', month: 'long' }), time: time(at, zone) }));
  const countdown = $derived(left(stage === 'early' ? queue?.gathers_at : stage === 'gathering' ? queue?.opens_at : undefined));
  const heading = $derived(tell(`room.${stage}`, { title: event.title, when: when(stage === 'early' ? queue?.gathers_at : queue?.opens_at) }));
  const ahead = $derived(ticket?.ahead ?? 0);
  const lead = $derived.by(() => {
    if (stage === 'gathering' && !countdown) return tell('room.drawing');
    if (stage === 'joining') return place.isProving ? say('proof.working') : '';
    if (stage === 'refused') return tell(place.refusal?.code === 'address-limit' ? 'room.crowded' : 'room.refused.lead');
    if (held && (stage === 'lapsed' || stage === 'sold_out')) return tell('room.held');
    if (stage !== 'waiting') return tell(`room.${stage}.lead`, { when: when(queue?.opens_at) });
    if (queue?.state === 'paused' || queue?.state === 'all_held') return tell(`room.${queue.state}`);
    if (ticket?.unlikely) return `${tell('room.unlikely')} ${tell('room.updates')}`;
    return `${ticket?.minutes ? tell('room.minutes', { n: ticket.minutes }) : ''} ${tell('room.keep')}`;
  });
  const progress = $derived(Math.round(100 * (1 - ahead / Math.max(1, ahead, queued(id).farthest ?? 0))));

  let isSeen = $state(!document.hidden);
  function looked(): void {
    isSeen = !document.hidden;
    if (isSeen) void place.ask();
  }
  $effect(() => {
    if (queue?.state === 'off' || place.trouble?.status === 404 || (stage === 'admitted' && isSeen)) go(seatsLink, true);
  });

  let said = $state('');
  let told = { about: '', at: 0 };
  $effect(() => {
    const about = `${stage} ${queue?.state} ${ticket?.unlikely}`;
    const text = stage === 'waiting' ? `${heading}: ${count(ahead)}. ${lead}` : `${heading}. ${lead}`;
    if (about === told.about && performance.now() - told.at < TOLD_EVERY_MS) return;
    [said, told] = [text, { about, at: performance.now() }];
  });
</script>

<svelte:document onvisibilitychange={looked} />
<Title text={stage === 'waiting' ? `(${count(ahead)}) ${event.title}` : heading} />
<section class="paper lit">
  <div class="wrap room">
    <div class="words">
      <h1 data-stage={stage}>{heading}</h1>
      {#if countdown && countdown < DAY_MS}<p class="big" role="timer"><Exact text={minutes(countdown)} /></p>{/if}
      {#if stage === 'waiting'}
        <p class="big" data-ahead><Exact text={count(ahead)} /></p>
        <span class="way" role="progressbar" aria-valuenow={progress} aria-valuemin="0" aria-valuemax="100" aria-label={tell('room.way')}><i style:inline-size="{progress}%"></i></span>
      {/if}
      {#if lead}<p class="say">{lead}</p>{/if}
      {#if place.trouble}<p class="small" data-trouble>{tell(ticket ? 'room.trouble.kept' : 'room.trouble')}</p>{/if}
      {#if held && stage !== 'admitted'}<a class="button main" href="/basket">{tell('room.basket')}</a>{/if}
      {#if stage === 'admitted'}<a class="button main" href={seatsLink}>{say(showtime.unnumbered ? 'choose.tickets' : 'choose.seats')}</a>
      {:else if stage === 'lapsed'}<button class="button" class:main={!held} type="button" disabled={place.isProving} onclick={() => place.join().catch(() => undefined)}>{tell('room.again')}</button>
      {:else if stage === 'sold_out' && showtime.waitlist.open}<a class="button" class:main={!held} href="/w/{id}">{tell('room.waitlist')}</a>{/if}
      {#if stage === 'sold_out' || stage === 'closed'}<a href="/e/{event.id}">{say('back.event')}</a>{/if}
      <p class="small"><strong>{event.title}</strong><br />{date(showtime.starts_at, zone, { weekday: 'long', day: 'numeric', month: 'long' })}, <Exact text={time(showtime.starts_at, zone)} />{lastDay(showtime)}{#if venue}{' · '}{venue.name}{/if}{#if price}<br />{#if price.amount}<Filled text={tell('room.price')} price={money(price, true)} />{:else}{say('price.free')}{/if}{/if}</p>
    </div>
    {#if image?.files?.length}<Poster image={{ ...image, alt: '' }} sizes="(min-width: 44rem) 50vw, 100vw" eager />{/if}
  </div>
</section>
<p class="vh" role="status">{said}</p>
<div class="wrap more">
  {#if stage === 'refused' || (stage === 'joining' && place.isProving)}<ByMail {id} />{/if}
  {#if members && queue && !ticket && stage !== 'closed'}<members.AtQueue access={members.access} {zone} onchange={ask} />{/if}
  {#if queue && stage !== 'closed'}<Options {showtime} {queue} {place} />{/if}
</div>

<style>
  .room { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s6); align-items: center; padding-block: var(--s5) var(--s7); }
  .room :global(.poster) { justify-self: center; inline-size: min(100%, 24rem); block-size: auto; }
  .words { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s5); justify-items: start; }
  .words p { margin: 0; }
  .big { font: 800 min(clamp(6.5rem, 4rem + 9vw, 11rem), 21vw)/0.85 var(--display); letter-spacing: -0.035em; font-variant-numeric: tabular-nums; }
  .way { inline-size: min(100%, 34rem); block-size: 1rem; border-radius: 1rem; background: var(--tint-strong); overflow: hidden; forced-color-adjust: none; }
  .way i { display: block; min-inline-size: 1rem; block-size: 100%; border-radius: inherit; background: currentColor; }
  .more { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 16rem), 1fr)); gap: var(--s6); padding-block: var(--s6) var(--s7); }
  .more :global(h2) { margin-block-end: var(--s3); font-size: var(--t-l); }
  @media (min-width: 56rem) {
    .room { grid-template-columns: minmax(0, 1.5fr) minmax(0, 1fr); gap: var(--s8); }
    .room :global(.poster) { justify-self: end; }
  }
</style>
