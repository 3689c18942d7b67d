<!-- An event: what it is, when and where it plays, what it costs, and what is free. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { minutes } from '$lib/api/clock';
  import { now } from '$lib/api/now.svelte';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { waitingFor } from '$lib/api/waitlist';
  import { date, day, dayKey, languageName, lastDay, money, time, yourTime } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import { mayBeMember } from '$domain/memberships/proof';
  import { addressLine } from '$lib/components/postal-address';
  import { brand, inLanguage, wear } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import Month from '$shop/showtimes/Month.svelte';
  import { printOn } from '$lib/components/paper.svelte';
  import Poster from '$lib/components/Poster.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Prose from '$lib/components/Prose.svelte';
  import Title from '$lib/components/Title.svelte';
  import Usual from '$lib/components/UsualPrice.svelte';
  import WaitlistLink from '$shop/waitlist/WaitlistLink.svelte';
  import { copy } from '$lib/components/copy';
  import { download } from '$lib/components/download';
  import { stepText } from '$domain/showtimes/step-text';
  import { listed, type Tier } from '$domain/seat-map/tiers';
  import { here, rename, routeOf } from '$lib/navigation/router.svelte';
  import { directions } from '$shop/showtimes/directions';
  import { letters } from '$shop/showtimes/letters';
  import { lowest, zone } from '$domain/showtimes/sale';
  import { lateSaleText, saleTag, statusAt, upcoming, wayTo } from '$domain/showtimes/sale-status';
  import { asDay, dayOf, type Days, readDates } from '$domain/showtimes/slots';
  import { reminder } from './calendar';
  import { inAddress, keepInAddress } from '$shop/events/url-state';
  import { runningTime } from '$shop/events/length';
  import { prepareSeatPage } from '$shop/events/prepare-seat-page.svelte';
  import NextDate from '$shop/events/NextShowtimeCard.svelte';
  import Similar from '$shop/events/Similar.svelte';
  import Slots from '$shop/events/EventSlotList.svelte';
  import { say } from 'texts:event';

  type Showtime = Schemas['Showtime'];
  let { id }: { id: string } = $props();
  /** A longer summary stands below the booking button. */
  const SHORT_SUMMARY_MAX = 110;
  /** So long before sales begin the minutes are counted. */
  const COUNTED_DOWN_MS = 3_600_000;

  let event: Schemas['Event'] | undefined = $state();
  let showtimes: Showtime[] = $state([]);
  let week: Days | undefined = $state.raw();
  let venues: Record<string, Schemas['Venue']> = $state({});
  let problem: Problem | undefined = $state();
  const asMonth = $derived(inAddress('view') === 'month');
  let copied = $state(false);
  /** Staff look how it will be. */
  let preview: typeof import('$domain/showtimes/preview') | undefined = $state.raw();
  const opensIn = (s: Showtime) => (wayTo(s, now()) === 'later' ? Date.parse(s.sale.opens_at ?? '') - now() : 0);
  /** The day that the page was opened with. */
  const wantedDay = asDay(inAddress('date'));
  /** The times of entry on the day that was chosen since. */
  let chosenSlots: Showtime[] = $state.raw([]);
  const coming = $derived(upcoming(showtimes, now()));
  const unpayable = $derived(coming.find((s) => statusAt(s.sale, now()) === 'box_office'));

  async function load(): Promise<void> {
    problem = undefined;
    try {
      const house = new URLSearchParams(here.query).get('preview');
      if (house !== null) preview ??= await import('$domain/showtimes/preview');
      preview?.readFor(house ?? '');
      const path = { event: id };
      const of = await given(client.GET('/api/v1/events/{event}', { params: { path, query: { html: true } } }));
      const shown = preview ? await preview.changed(of) : of;
      const { dates: list, slots: first } = await readDates(of, wantedDay);
      week = first;
      showtimes = preview ? preview.shown(list) : list;
      // The venues come first, so that the page appears whole. It also works without them.
      await Promise.allSettled([...new Set(coming.flatMap((s) => s.venue ?? []))].map(async (venue) => {
        venues[venue] = await given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue } } }));
      }));
      // The visitor may have moved on meanwhile.
      if (routeOf(here.path).id !== id) return;
      event = shown;
      void wear(of.organization);
      if (!preview && of.path && here.path !== of.path) rename(of.path + here.query + here.hash);
      keepInAddress(id, {});
    } catch (error) {
      problem = problemOf(error);
    }
  }
  onMount(() => void load());
  prepareSeatPage(() => [...showtimes, ...chosenSlots]);

  /** Has the visitor's calendar say when sales begin. */
  function remind(s: Showtime, from: string): void {
    const text = reminder({ name: `sale-${s.id}`, title: `${event?.title}: ${saleTag(s, now()).word}`, at: from, url: `${location.origin}/s/${s.id}` }, new Date().toISOString());
    download(new Blob([text], { type: 'text/calendar' }), 'sale.ics');
  }

  /** Uses the device's share sheet, else the clipboard, else shows the link to copy by hand. */
  async function share(): Promise<void> {
    const url = `${location.origin}${event?.path ?? here.path}`;
    // Closing the sheet rejects, and needs no message.
    if (navigator.share) return navigator.share({ title: event?.title ?? '', url }).catch(() => undefined);
    copied = await copy(url);
    if (!copied) prompt(say('share'), url);
  }

  /** The minutes until sales begin, shortly before. */
  const countdown = (s: Showtime) => (opensIn(s) > 0 && opensIn(s) < COUNTED_DOWN_MS ? minutes(opensIn(s)) : '');
  const memberTiers: Record<string, Tier[]> = $state({});
  /** If this fails, the usual prices stay. */
  function readMemberTiers(s: Showtime): void {
    if (mayBeMember() && !memberTiers[s.id]) import('$shop/memberships/event-page-parts').then(async ({ listedForMember }) => (memberTiers[s.id] = await listedForMember(s))).catch(() => undefined);
  }
  /** What everything costs, by the names of tiers and their kinds of ticket. */
  const pricesOf = (s: Showtime) => (memberTiers[s.id] ?? listed(s)).flatMap((tier) => tier.types.map((type) => [type.id ? `${inLanguage(tier.name)}, ${inLanguage(type.name)}` : inLanguage(tier.name), type] as const));
  const description = $derived(event?.descriptions_html?.[language()] || event?.description_html || '');
  const summary = $derived(event?.summaries?.[language()]?.trim() || event?.summary || '');
  const image = $derived(event?.images?.[0]);
  printOn('whole', () => image);
  const place = (s: Showtime | undefined) => (s?.venue ? venues[s.venue] : undefined);
  const houses = $derived([...new Set(coming.flatMap((s) => place(s) ?? []))]);
  const length = $derived(runningTime(coming, language()));
  const intervals = $derived(typeof event?.intervals === 'number' ? [say(event.intervals ? 'intervals' : 'intervals.none', { n: event.intervals })] : []);
  const facts = $derived([...(length ? [say(week ? 'slots.length' : 'running.time', { time: length })] : []), ...intervals, ...(event?.languages ?? []).map(languageName), ...(event?.age_limit ? [say('age', { n: event.age_limit })] : [])]);
  const thisYear = new Date(now()).toISOString().slice(0, 4);
  const monthOf = (s: Showtime) => dayKey(s.starts_at, zone(s)).slice(0, 7);
  const months = $derived([...new Set(coming.map(monthOf))].map((month) => [month, coming.filter((s) => monthOf(s) === month)] as const));
</script>

<Title text={event?.title ?? ''} />
{#if problem}
  <div class="wrap alone">
    <h1>{problem.status === 404 ? say('notfound.title') : say('problem.title')}</h1>
    <ProblemBox {problem} retry={load} />
    <p><a href="/">{say('back.programme')}</a></p>
  </div>
{:else if event}
  {#if preview}<p class="note warn wrap seen" role="status">{say('preview')}</p>{/if}
  <section class="paper lit">
    <div class="wrap hero booking" class:pictured={image?.files?.length}>
      {#if image?.files?.length}<Poster {image} sizes="(min-width: 44rem) 50vw, 100vw" eager />{/if}
      <div class="hero-text">
        <h1 class="show-title" style:--letters={letters(event.title)}>{event.title}</h1>
        {#if summary}<p class="say" class:long={summary.length > SHORT_SUMMARY_MAX}>{summary}</p>{/if}
        {#if chosenSlots[0]}<NextDate coming={chosenSlots} wantedDay={dayOf(chosenSlots[0])} />{:else}<NextDate {coming} {wantedDay} />{/if}
        <p class="small hero-facts"><strong>{houses.map(({ name, city }) => (city ? `${name}, ${city}` : name)).join(' · ')}</strong><br />{facts.join(' · ')}</p>
      </div>
    </div>
  </section>

  <div class="wrap columns">
    <section id="showtimes" tabindex="-1" aria-label={say('showtimes')}>
      {#if unpayable}
        {#await import('$shop/showtimes/UnpayableNotice.svelte') then { default: Unpayable }}<Unpayable days={unpayable.sale.transfer_days ?? 0} />{/await}
      {/if}
      {#if brand()?.sells_passes}
        {#await import('$shop/subscriptions/event-page-parts') then { PassList, readPasses }}{#await readPasses(id) then passes}{#if passes.length}<PassList {passes} />{/if}{:catch}{/await}{:catch}{/await}
      {/if}
      {#if coming.length > 3 && !week}
        <div class="chips" role="group" aria-label={say('view')}>
          <button class="chip" type="button" aria-pressed={!asMonth} onclick={() => keepInAddress(id, { view: '', month: '' })}>{say('view.list')}</button>
          <button class="chip" type="button" aria-pressed={asMonth} onclick={() => keepInAddress(id, { view: 'month' })}>{say('view.month')}</button>
        </div>
      {/if}
      {#if coming.length === 0}
        <h2>{say('showtimes')}</h2>
        <p>{say('showtimes.none')}</p>
      {:else if week}
        <Slots event={id} loaded={week} onslots={(slots) => (chosenSlots = slots)} />
      {:else if asMonth && coming.length > 3}
        <Month showtimes={coming} wanted={inAddress('month') || wantedDay?.slice(0, 7)} onmonth={(month) => keepInAddress(id, { month })} />
      {:else}
        {#each months as [month, dates] (month)}
          <h2>{date(`${month}-15T12:00:00Z`, 'UTC', { month: 'long', ...(month.startsWith(thisYear) ? {} : { year: 'numeric' }) })}</h2>
          <ol class="plain">{#each dates as s (s.id)}{@render showtime(s)}{/each}</ol>
        {/each}
      {/if}
      {#if coming.length}<p class="small dim whole">{say('prices.whole')} {#if coming.some((s) => yourTime(s.starts_at, zone(s)))}{say('times.local')}{/if}</p>{/if}
      {#if brand()?.sells_packages}{#await import('$shop/subscriptions/EventSubscriptionLinks.svelte') then { default: PartOf }}<PartOf event={id} />{:catch}{/await}{/if}
    </section>

    <div class="prose">
      {#if description.trim()}<section><h2>{say('about')}</h2><Prose html={description} /></section>{/if}
      <p class="row small"><button class="button small" type="button" aria-live="polite" onclick={share}>{say(copied ? 'share.copied' : 'share')}</button>{#each event.tags ?? [] as tag (tag)}<a href="/?tag={encodeURIComponent(tag)}">{tag}</a>{/each}</p>
      {#if event.accessibility}<section><h2>{say('access')}</h2><p>{event.accessibility}</p></section>{/if}
      {#each houses as venue (venue.id)}
        <section><h2>{venue.name}</h2>
          <p>{addressLine(venue)}<br /><a href={directions(venue)} rel="noreferrer">{say('map.link')}</a></p></section>
      {/each}
      {#if houses.some((venue) => venue.notes)}
        {#await import('$lib/components/GettingThere.svelte') then { default: GettingThere }}<GettingThere venues={houses} />{/await}
      {/if}
    </div>
  </div>
  <Similar {event} />
{:else}
  <div class="skeleton wrap" aria-hidden="true"><div></div><div></div></div>
{/if}

{#snippet showtime(s: Showtime)}
  {@const state = saleTag(s, now())}
  {@const left = countdown(s)}
  {@const price = lowest(s)}
  {@const way = wayTo(s, now())}
  {@const sells = way === 'seats'}
  {@const choose = say(s.unnumbered ? 'choose.tickets' : 'choose.seats')}
  <li class="showtime" class:sells>
    <span class="day">{date(s.starts_at, zone(s), { day: 'numeric' }).replace(/\D/g, '')}</span>
    <div class="about">
      <strong class="when">{date(s.starts_at, zone(s), { weekday: 'long' })}, <Exact text={time(s.starts_at, zone(s))} />{lastDay(s)}</strong>
      <div class="small dim more">
        {#if price && sells}
          <details ontoggle={() => readMemberTiers(s)}><summary><span><Filled text={say(price.amount ? 'price.from' : 'price.free')} price={money(price, true)} /></span></summary>
            <ul class="plain">{#each pricesOf(s) as [name, type], n (n)}{@const { total, usual } = type}<li><span>{name}{#if stepText(type, zone(s))}<br />{stepText(type, zone(s))}{/if}</span><span class="num"><Usual price={usual && money(usual.total)} /> <Exact text={money(total)} /></span></li>{/each}</ul></details>
        {/if}
        {#if state.word}<span class={state.kind} class:tag={state.kind !== 'ok'}>{state.word}{#if left}{' '}(<Exact text={left} />){/if}</span>{/if}
        {#if sells && lateSaleText(s)}<span>{lateSaleText(s)}</span>{/if}
        {#if houses.length > 1 && place(s)}<span>{place(s)?.name}</span>{/if}
      </div>
      {#if s.moved_from}<div class="small">{say('moved', { from: `${day(s.moved_from, zone(s))}, ${time(s.moved_from, zone(s))}` })}</div>{/if}
      {#if s.reason}<div class="small">{s.reason}</div>{/if}
    </div>
    {#if s.queue && (sells || way === 'later')}<a class="button small" class:main={sells || opensIn(s) < COUNTED_DOWN_MS} href="/q/{s.id}" aria-label="{say('queue.join')}, {day(s.starts_at, zone(s))}">{say('queue.join')}</a>{/if}
    {#if sells && s.queue}
      <!-- The queue leads to the seats. -->
    {:else if sells}<a class="button small go" href="/s/{s.id}" aria-label="{choose}, {day(s.starts_at, zone(s))}"><span>{choose}</span><svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M5 12h14m-6-6 6 6-6 6" /></svg></a>
    {:else if way === 'waitlist'}
      <WaitlistLink showtime={s} quiet />
      <!-- Seats that need a code may be left. -->
      {#if !waitingFor(s).open || !waitingFor(s).sold_out}<a class="button quiet small" href="/s/{s.id}">{say(s.unnumbered ? 'next.details' : 'look')}</a>{/if}
    {:else if way === 'later' && s.sale.opens_at}
      {@const from = s.sale.opens_at}
      <span class="row">{#await import('$shop/sale-alerts/SaleAlert.svelte') then { default: SaleAlert }}<SaleAlert showtime={s} {from} />{:catch}{/await}
        <button class="button quiet small" type="button" onclick={() => remind(s, from)}>{say('calendar')}</button></span>
      {#if s.presales?.length}{#await import('$shop/memberships/PresaleNotice.svelte') then { default: Presale }}<Presale sale={s} zone={zone(s)} />{:catch}{/await}{/if}{/if}
  </li>
{/snippet}

<style>
  .seen { margin-block: 0; border-radius: 0; max-inline-size: none; padding-inline: var(--edge); }
  .alone { padding-block: var(--s6) var(--s7); }
  #showtimes { outline: none; }
  .columns { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s7) var(--s8); padding-block: var(--s7); }
  @media (min-width: 62rem) { .columns { grid-template-columns: minmax(0, 1.65fr) minmax(0, 1fr); padding-block: var(--s8); } }
  .chips { margin-block-end: var(--s5); }
  ol + h2 { margin-block-start: var(--s7); }
  ol { margin-block-start: var(--s4); }
  .showtime { display: flex; flex-wrap: wrap; align-items: center; gap: var(--s1) var(--s3); padding-block: var(--s4); border-block-start: 1px solid var(--hair); }
  .showtime:last-child { border-block-end: 1px solid var(--hair); }
  .day { min-inline-size: 3.4rem; font: 300 2.75rem/1 var(--display); letter-spacing: -0.04em; color: var(--ink-2); }
  .sells .day { font-weight: 750; color: inherit; }
  .about { flex: 1 1 8.5rem; min-inline-size: 0; }
  .when { font-weight: 650; }
  .more { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 var(--s3); }
  details[open] { flex-basis: 100%; max-inline-size: 26rem; }
  summary { min-block-size: 1.75rem; }
  li li { display: flex; justify-content: space-between; gap: var(--s4); padding-block: var(--s1); }
  .go { background: var(--accent-soft); color: var(--accent-ink); white-space: nowrap; }
  .go:hover { background: var(--accent); color: var(--on-accent); }
  .go .icon { display: none; }
  .whole { margin-block-start: var(--s5); }
  .prose { display: grid; align-content: start; gap: var(--s6); max-inline-size: 38em; }
  .prose section p { margin-block: var(--s3) 0; }
  .prose > p { margin: 0; }
  @media (max-width: 40rem) {
    .go { inline-size: 2.75rem; padding: 0; border-radius: 50%; }
    .go span { position: absolute; inline-size: 1px; overflow: hidden; clip-path: inset(50%); }
    .go .icon { display: block; }
  }
</style>
