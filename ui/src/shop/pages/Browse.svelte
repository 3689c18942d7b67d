<!-- What is on: words, filters and order in the address, so that it can be shared and reloaded; events by their posters. -->
<script lang="ts">
  import { client, given, meta, type Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { isOpen, saleTag } from '$domain/showtimes/sale-status';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { date, dayAndTime, dayKey, dayShort, lastDay, money, time } from '$lib/i18n/format';
  import { language, say, sayIf } from '$lib/i18n/words.svelte';
  import { brand, home } from '$lib/components/brand.svelte';
  import Combobox from '$lib/components/Combobox.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { printOn } from '$lib/components/paper.svelte';
  import Poster from '$lib/components/Poster.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import { letters } from '$shop/showtimes/letters';
  import { leadOf } from '$shop/programme/lead-event';
  import { type Common, commonPlace } from '$shop/programme/common-venue';
  import { searchIn } from '$shop/programme/search-params';
  import { shortcuts, type Span } from '$shop/programme/when';
  import './hero.css';

  type Result = Schemas['SearchResult'];
  /** As many as the server puts into the page (`api/src/ui/shell.rs`). */
  const EVENTS = 24;
  const FIRST_ROW = 4;

  /** The header leads to the subscriptions if any organization of a shared programme has some. */
  let { anyHasSubscriptions = $bindable(false) }: { anyHasSubscriptions?: boolean } = $props();
  let result: Result | undefined = $state.raw();
  let problem: Problem | undefined = $state();
  /** Learnt from the whole programme only: a search that finds one event must still say where it is. */
  let common: Common | undefined = $state.raw();
  let busy = $state(false);
  let asked: URLSearchParams | undefined;
  let panel: 'dates' | 'filters' | undefined = $state();
  const query = $derived(searchIn(here.query));
  const get = (name: string) => query.get(name) ?? '';
  const filtered = $derived([...query.keys()].some((name) => name !== 'sort' && name !== 'organization'));

  /** The house's own picture; whoever looks for something wants to see what was found. */
  const poster = $derived(!filtered && brand()?.poster?.files?.length ? brand()?.poster : undefined);
  const lead = $derived(filtered || poster ? undefined : leadOf(result?.items ?? [], language()));
  printOn('whole', () => poster ?? lead?.image ?? undefined);

  // On a slow phone the events below the first screen would hold up the leading poster, so they follow after it is painted.
  let painted = $state(false);
  $effect(() => void (result && requestAnimationFrame(() => setTimeout(() => (painted = true)))));
  const others = $derived((result?.items ?? []).filter((event) => event !== lead).slice(0, lead && !painted ? FIRST_ROW : undefined));

  /** Loads the first events, or with a cursor those that follow. */
  async function load(search: URLSearchParams, cursor?: string): Promise<void> {
    asked = search;
    busy = true;
    try {
      const found = await given(client.GET('/api/v1/search', { params: { query: { ...Object.fromEntries(search), limit: EVENTS, cursor } } }));
      if (asked !== search) return;
      [result, problem] = [cursor && result ? { ...found, items: [...result.items, ...found.items] } : found, undefined];
      if (!filtered) common = commonPlace(result.items);
      // After Back or a reload, as many as were shown before.
      if (found.next_cursor && result.items.length < history.state?.shown) return load(search, found.next_cursor);
    } catch (error) {
      if (asked !== search) return;
      // A link with a filter that means nothing still shows the programme.
      const unknown = problemOf(error).errors?.[0]?.pointer ?? '';
      if (search.has(unknown)) return set({ [unknown]: '' }, true);
      problem = problemOf(error);
    }
    busy = false;
  }
  $effect(() => void load(query));

  function more(): void {
    if (!result?.next_cursor) return;
    history.replaceState({ shown: result.items.length + EVENTS }, '');
    void load(query, result.next_cursor);
  }

  /** Sets parts of the address; empty ones leave it. */
  function set(parts: Record<string, string>, replace = false): void {
    const next = new URLSearchParams(query);
    for (const [name, value] of Object.entries(parts)) value ? next.set(name, value) : next.delete(name);
    const text = next.toString();
    go(text ? `/?${text}` : '/', replace);
  }
  const toggle = (name: string, value: string) => set({ [name]: get(name) === value ? '' : value });
  const soon = $derived(shortcuts(now()));
  const isChosen = ({ from, until }: Span) => get('from') === from && get('until') === until;

  function pick(of: Schemas['Suggestion']): void {
    if (of.event) go(`/e/${of.event}`);
    else if (of.kind === 'city' || of.kind === 'category') set({ [of.kind]: of.text, q: '' });
    else set({ q: of.text });
  }

  /** Some are printed on paper of their own, twice as wide: so many apart that no row of four, or of two, has a hole. */
  const onPaper = (event: Schemas['FoundEvent'], nth: number) => (nth % 5 === 4 && !filtered ? event.image?.colors : undefined);
  /** After a search by date, the event's page offers the date that its card shows. */
  const dateQuery = ({ next_showtime: next }: Schemas['FoundEvent']) => (next && get('from') ? `?date=${dayKey(next.starts_at, next.zone)}` : '');
  /** Why its best date cannot be booked, or else that few tickets are left over all dates. */
  const shortage = ({ tickets, next_showtime: next }: Schemas['FoundEvent']) => (next && !isOpen(next, now()) ? saleTag(next, now()).word : tickets?.status === 'few' && say('state.last'));
  const categoryName = (name: string) => sayIf(`category.${name}`) ?? name.charAt(0).toUpperCase() + name.slice(1);

  /** A programme of several organizations has no profile that says so, and asks once its events are shown. */
  const isShared = $derived(!!result && !get('organization') && !meta('house').length);
  $effect(() => {
    if (isShared) given(client.GET('/api/v1/packages')).then(({ items }) => (anyHasSubscriptions = items.some(({ pass }) => !pass)), () => undefined);
  });
  const offersSubscriptions = $derived(isShared ? anyHasSubscriptions : brand()?.sells_packages);
</script>

<Title text={say('nav.programme')} />
{#if poster}
  <section class="paper"><div class="wrap hero banner"><Poster image={poster} sizes="(min-width: 44rem) 50vw, 100vw" eager /></div></section>
{:else if lead}
  {@const next = lead.next_showtime}
  <section class="paper lit">
    <article class="wrap hero event pictured">
      <Poster image={lead.image!} sizes="(min-width: 44rem) 50vw, 100vw" eager />
      <div class="hero-text">
        <h2 class="title show-title" style:--letters={letters(lead.title.map(({ text }) => text).join(''))}><a href={lead.path}>{@render pieces(lead.title)}</a></h2>
        <p class="say">{@render summary(lead)}</p>
        {#if next}<p><strong><Exact text={lead.timed_entry ? date(next.starts_at, next.zone, { weekday: 'long', day: 'numeric', month: 'long' }) : dayAndTime(next.starts_at, next.zone) + lastDay(next)} /></strong>{@render dates(lead)}<br />{@render where(lead)}{#if shortage(lead)}&nbsp;· {shortage(lead)}{/if}</p>{/if}
        <span class="button main" aria-hidden="true">{say(next && isOpen(next, now()) ? 'tickets.book' : 'next.details')}</span>
      </div>
    </article>
  </section>
{/if}

{#if result || problem || filtered || poster}
<div class="wrap page">
  <h1>{say('browse.title')}</h1>
  <div role="search" class="stack" aria-label={say('search')}>
    <Combobox value={get('q')} onsearch={(q) => set({ q })} onpick={pick} />
    {#if result}
      {#if result.facets.category.length > 1 || filtered}<div class="chips one-line" role="group" aria-label={say('filter.category')}>
        {#each result.facets.category as of (of.value)}
          <button type="button" class="chip" aria-pressed={get('category') === of.value} onclick={() => toggle('category', of.value)}>{categoryName(of.value)} <span class="dim num">{of.events}</span></button>
        {/each}
      </div>{/if}
      <div class="chips" role="group" aria-label={say('filters')}>
        {#each soon as [name, days] (name)}
          <button type="button" class="chip" aria-pressed={isChosen(days)} onclick={() => set(isChosen(days) ? { from: '', until: '' } : days)}>{say(`filter.${name}`)}</button>
        {/each}
        {@render opener('dates', say('filter.dates'), !!(get('from') || get('until')) && !soon.some(([, days]) => isChosen(days)))}
        {@render opener('filters', say('filters'), ['city', 'language', 'price_max', 'accessible', 'sort'].some(get))}
      </div>
      {#if panel}{#await import('$shop/programme/Panel.svelte') then { default: Panel }}<Panel {panel} {result} {get} {set} />{/await}{/if}
    {/if}
  </div>

  {#if result || problem}
    {#if get('q')}{@render subscriptions()}{/if}
    <section aria-busy={busy}>
      {#if problem}
        <ProblemBox {problem} retry={() => load(query)} />
      {/if}
      {#if result}
        <p class="row found" role="status"><strong>{lead ? (result.total > 1 ? say('found.more', { n: result.total - 1 }) : '') : say('found', { n: result.total })}</strong>{#if result.partial} <span class="dim">{say('found.partial')}</span>{/if}
          {#if filtered}<a class="button small quiet" href={home()}>{say('filter.clear')}</a>{/if}</p>
        {#if result.items.length === 0}
          <div class="note none"><h2>{filtered ? say('none.match') : say('none.yet')}</h2><p>{say(get('q') ? 'none.match.more' : filtered ? 'none.filter.more' : 'none.yet.more')}</p></div>
        {/if}
        <ol class="plain bill">
          {#each others as event, i (event.id)}
            {@const next = event.next_showtime}
            {@const colors = onPaper(event, i)}
            <li class="event" class:paper={colors} style:--light={colors?.paper} style:--dark={colors?.dark_paper} style:--on-light={colors?.ink}>
              {#if event.image?.files?.length}<Poster image={{ ...event.image, alt: '' }} sizes={colors ? '(min-width: 56rem) 27vw, 100vw' : '(min-width: 56rem) 22vw, 45vw'} eager={!lead && i < 2} />{:else}<div class="poster blank" aria-hidden="true">{event.title.map(({ text }) => text).join('')}</div>{/if}
              <div>
                <h2 class="title"><a href={event.path + dateQuery(event)}>{@render pieces(event.title)}</a></h2>
                {#if colors}<p>{@render summary(event)}</p>{/if}
                {#if next}<p class="when">{dayShort(next.starts_at, next.zone)}{#if !event.timed_entry}, <Exact text={time(next.starts_at, next.zone)} />{lastDay(next)}{/if}{@render dates(event)}</p>{/if}
                <p class="dim">{@render where(event)}</p>
                {#if shortage(event)}<p><span class="tag warn">{shortage(event)}</span></p>{/if}
                {#if get('q')}<p class="dim">{@render summary(event)}</p>{/if}
              </div>
            </li>
          {/each}
        </ol>
        {#if result.next_cursor}<p class="more"><button class="button" type="button" disabled={busy} onclick={more}>{say('more')}</button></p>{/if}
      {/if}
    </section>
    {#if !filtered}{@render subscriptions()}{/if}
  {:else}
    <div class="skeleton" aria-hidden="true"><div></div><div></div><div></div></div>
  {/if}
</div>
{:else}
  <!-- What leads comes above all else: nothing is to jump when it is known. -->
  <div class="skeleton first" aria-hidden="true"><div></div></div>
{/if}

{#snippet opener(of: typeof panel, name: string, inUse: boolean)}<button type="button" class="chip" aria-expanded={panel === of} aria-current={inUse} onclick={() => (panel = panel === of ? undefined : of)}>{name} <span aria-hidden="true">{panel === of ? '−' : '+'}</span></button>{/snippet}
{#snippet subscriptions()}{#if offersSubscriptions}{#await import('$shop/subscriptions/SubscriptionTeaser.svelte') then { default: Teaser }}<Teaser organization={brand()?.id} search={get('q')} />{:catch}{/await}{/if}{/snippet}
{#snippet pieces(of: Schemas['TextPiece'][])}{#each of as piece, k (k)}{#if piece.found}<mark>{piece.text}</mark>{:else}{piece.text}{/if}{/each}{/snippet}
{#snippet summary({ summaries, snippet }: Schemas['FoundEvent'])}{#if summaries?.[language()]}{summaries[language()]}{:else}{@render pieces(snippet)}{/if}{/snippet}
{#snippet dot()}<span class="dot">&nbsp;·{' '}</span>{/snippet}
{#snippet dates({ showtimes_total: n, timed_entry }: Schemas['FoundEvent'])}
  {#if timed_entry || n > 1}{@render dot()}<span class="fact">{timed_entry ? say('browse.timed') : say('showtimes.n', { n })}</span>{/if}
{/snippet}
{#snippet where({ next_showtime: next, tickets }: Schemas['FoundEvent'])}
  {@const place = common?.venue ? '' : [next?.venue_name, !common?.city && next?.city].filter(Boolean).join(', ')}
  {@const price = tickets?.price_from}
  {place}{#if price}
    {#if place}{@render dot()}{/if}<span class="fact"><Filled text={say(price.amount ? 'price.from' : 'price.free')} price={money(price, true)} /></span>
  {/if}
{/snippet}

<style>
  .page { padding-block: var(--s7); }
  h1 { margin-block-end: var(--s5); }
  .title a { text-decoration: none; }
  .title a::after { content: ''; position: absolute; inset: 0; border-radius: var(--r-paper); }
  .title a:focus-visible { outline: 0; }
  .title a:focus-visible::after { outline: 3px solid var(--focus); outline-offset: 4px; }
  .first > div { block-size: 50vh; border-radius: 0; }
  /* A search that finds only subscriptions has not failed. */
  .page :global([data-subscriptions] + section .none) { display: none; }
  .found { margin-block: var(--s5); }
  .bill { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, max(9.5rem, 21%)), 1fr)); gap: var(--s6) var(--s4); }
  li { position: relative; display: grid; align-content: start; gap: var(--s1); font-size: var(--t-s); line-height: 1.4; }
  li .title { font-size: var(--t-m); line-height: 1.2; letter-spacing: -0.01em; }
  li p { margin: 0; }
  .fact { display: inline-block; }
  li .fact { display: block; }
  li .dot { display: none; }
  li > :global(.poster) { inline-size: 100%; aspect-ratio: 4 / 5; margin-block-end: var(--s3); border-radius: var(--r-paper); object-fit: cover; transition: transform var(--slow) var(--ease); }
  li:hover > :global(.poster) { transform: translateY(-4px); }
  li > div:not(.poster) { display: grid; gap: var(--s1); }
  li.paper { --paper: light-dark(var(--light), var(--dark)); --on-paper: light-dark(var(--on-light), #faf0ee); grid-column: 1 / -1; align-content: stretch; border-radius: var(--r-paper); overflow: hidden; }
  li.paper > :global(.poster) { margin: 0; border-radius: 0; transform: none; }
  li.paper > div { align-content: end; gap: var(--s2); padding: var(--s5); }
  li.paper .title { min-inline-size: 0; font-size: var(--t-xl); line-height: 1.05; letter-spacing: -0.02em; }
  li.paper .when { font-weight: 650; }
  .blank { display: grid; align-items: end; padding: var(--s4); background: var(--soft); font: 750 var(--t-xl)/1.05 var(--display); letter-spacing: -0.02em; overflow: hidden; overflow-wrap: anywhere; }
  .more { margin-block-start: var(--s6); }
  @media (min-width: 56rem) {
    .bill { gap: var(--s7) var(--s5); }
    li.paper { grid-column: span 2; grid-template-columns: 60% minmax(0, 1fr); }
    li.paper > :global(.poster) { align-self: center; }
    li.paper .title { font-size: min(var(--t-xl), 2vw); }
  }
</style>
