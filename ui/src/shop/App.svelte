<!-- The frame of all pages: head and foot, which page is shown, and what is wrong with the network. -->
<script lang="ts">
  import type { Component } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { meta } from '$lib/api/client';
  import { allKept } from '$lib/api/kept';
  import { say } from '$lib/i18n/words.svelte';
  import Browse from './pages/Browse.svelte';
  import { brand, home, houseName, inLanguage, ofHouse, phone, sellerLine, subscriptionsLink, wear } from '$lib/components/brand.svelte';
  import Choices from '$lib/components/Choices.svelte';
  import { followPages } from '$lib/components/focus.svelte';
  import Logo from '$lib/components/Logo.svelte';
  import { currentPaper, headOnPaper } from '$lib/components/paper.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { here, routeOf, type Route } from '$lib/navigation/router.svelte';

  type Page = Component<{ id: string }>;
  const pages: Partial<Record<Route['page'], () => Promise<{ default: Page }>>> = {
    event: () => import('./pages/Event.svelte'),
    seats: () => import('./pages/SeatSelectionPage.svelte'),
    queue: () => import('./queue/Queue.svelte'),
    checkout: () => import('./pages/BasketPage.svelte'),
    basket: () => import('./pages/BasketPage.svelte'),
    order: () => import('./pages/OrderPage.svelte'),
    ticket: () => import('./pages/OrderPage.svelte'),
    waitlist: () => import('./waitlist/Join.svelte'),
    entry: () => import('./waitlist/Entry.svelte'),
    unsubscribe: () => import('./messages/Unsubscribe.svelte'),
    gift: () => import('./gift-vouchers/Shop.svelte'),
    donate: () => import('./donations/DonationPage.svelte'),
    join: () => import('./memberships/MembershipJoinPage.svelte'),
    member: () => import('./memberships/MemberPage.svelte'),
    subscriptions: () => import('./pages/SubscriptionShopPage.svelte'),
    subscription: () => import('./pages/SubscriptionShopPage.svelte'),
    renew: () => import('./pages/RenewPage.svelte'),
    withdraw: () => import('./pages/WithdrawalPage.svelte'),
    find: () => import('./pages/MyTicketsPage.svelte'),
    figures: () => import('./promoter-figures/PromoterFiguresPage.svelte'),
    consent: () => import('./marketing/ConsentConfirmPage.svelte'),
    account: () => import('./pages/Account.svelte'),
    text: () => import('./pages/Text.svelte'),
    none: () => import('./pages/Text.svelte'),
  };

  const { page, id } = $derived(routeOf(here.path));
  /** Stays the same while only the spelling of the address changes. */
  const route = $derived({ page, id });
  /** The page with what it is about: until it is there, the one before it is not to be told of another's id. */
  const opened = $derived.by(() => {
    const of = route;
    return pages[of.page]?.().then(({ default: Page }) => ({ Page, of }));
  });
  let online = $state(navigator.onLine);
  let main: HTMLElement | undefined = $state();

  /** Pages about a thing say themselves whose it is. */
  const ABOUT_A_THING: Route['page'][] = ['event', 'seats', 'queue', 'checkout', 'basket', 'order', 'ticket', 'waitlist', 'entry', 'unsubscribe', 'gift', 'subscription', 'renew', 'withdraw', 'member'];
  /** Pages that are as wide as the window. */
  const WHOLE: Route['page'][] = ['browse', 'event', 'seats', 'queue', 'checkout', 'basket', 'order', 'ticket', 'waitlist', 'entry', 'subscription', 'renew'];
  const whole = $derived(WHOLE.includes(route.page));
  /** The seating plan has the window for itself: its page has a head of its own. */
  const alone = $derived(route.page === 'seats');
  $effect(() => {
    const query = new URLSearchParams(here.query);
    if (!ABOUT_A_THING.includes(route.page)) void wear(query.get(route.page === 'browse' || route.page === 'subscriptions' ? 'organization' : 'of') ?? undefined);
  });
  const isBasket = $derived(route.page === 'basket' || route.page === 'checkout');
  /** Looked up again on each page. Visitors with nothing to come back to never load the link. */
  const hasBasket = $derived(isBasket || (!!here.path && allKept().some((item) => !item.order || item.paysUntil)));
  /** The programme of several houses, any of which may sell what can be withdrawn from or cancelled. */
  const isShared = $derived(!brand() && route.page === 'browse' && !meta('house').length);
  /** The law wants the link for withdrawing to stand out, but allows no other offer beside the form for cancelling. */
  const isCancelling = $derived(route.page === 'withdraw' && /[?&]cancel/.test(here.query) && !here.query.includes('notice='));
  let anyHasSubscriptions = $state(false);
  const sellsSubscriptions = $derived(isShared ? anyHasSubscriptions : brand()?.sells_packages);
  /** A phone's header has room for two links, and the programme needs none to itself. */
  const leadsToSubscriptions = $derived(sellsSubscriptions && route.page === 'browse');
  const logo = $derived(brand()?.logo?.files?.[0]);
  const links = $derived(brand()?.links ?? []);
  /** From this width on, a head beside a column of paper does not lie on it. */
  const isWide = new MediaQuery('(min-width: 62rem)');
  const HEADER_LINKS = 3;
  followPages(() => main);
</script>

<svelte:window ononline={() => (online = true)} onoffline={() => (online = false)} />

<a class="skip" href="#main" onclick={(e) => { e.preventDefault(); main?.focus(); }}>{say('skip')}</a>
{#if hasBasket && !isBasket}{#await import('./basket/BasketBar.svelte') then { default: BasketBar }}<BasketBar isAlone={alone} />{:catch}{/await}{/if}
{#if !alone}<header class="top" class:paper={headOnPaper() === 'whole'} class:half={headOnPaper() === 'half'}>
  <div class="wrap">
    <a class="brand" href={home()}>
      {#if logo}<Logo file={logo} alt={houseName()} paper={headOnPaper() === 'half' && isWide.current ? [] : currentPaper()} />
      {:else}<svg viewBox="0 0 32 22" aria-hidden="true"><path d="M2 0h18v3h2V0h8a2 2 0 0 1 2 2v5a4 4 0 0 0 0 8v5a2 2 0 0 1-2 2h-8v-3h-2v3H2a2 2 0 0 1-2-2v-5a4 4 0 0 0 0-8V2a2 2 0 0 1 2-2zm18 6v4h2V6zm0 7v4h2v-4z" fill-rule="evenodd" /></svg>{houseName()}{/if}
    </a>
    <nav aria-label={say('nav')}>
      <a class:roomy={leadsToSubscriptions} href="/">{say('nav.programme')}</a>
      {#each headOnPaper() === 'half' ? [] : links.slice(0, HEADER_LINKS) as { label, url }, n (n)}<a class="own" href={url}>{inLanguage(label)}</a>{/each}
      {#if sellsSubscriptions}<a class:roomy={!leadsToSubscriptions} href={subscriptionsLink()}>{say('nav.subscriptions')}</a>{/if}
      {#if brand()?.sells_gifts}<a class="roomy" href="/gift/{brand()?.id}">{say('gifts')}</a>{/if}
      <a href="/find"><svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M3 6h18v3.5a2.5 2.5 0 0 0 0 5V18H3v-3.5a2.5 2.5 0 0 0 0-5zM14.5 9v0m0 3v0m0 3v0" /></svg>{say('nav.find')}</a>
      {#if hasBasket}{#await import('./basket/BasketHeaderLink.svelte') then { default: HeaderLink }}<HeaderLink isCurrent={isBasket} />{:catch}{/await}{/if}
    </nav>
  </div>
</header>{/if}
{#if !online}
  <div class="band" role="status"><div class="wrap"><strong>{say('offline')}</strong><span>{say('offline.more')}</span></div></div>
{:else if meta('copy').length}
  <div class="band" role="status"><div class="wrap"><strong>{say('practice')}</strong><span>{say('practice.more')}</span></div></div>
{:else if meta('closed').length}
  <div class="band" role="status"><div class="wrap"><strong>{say('paused')}</strong><span>{say('paused.more')}</span></div></div>
{/if}
<main class:wrap={!whole} id="main" tabindex="-1" bind:this={main}>
  {#if route.page === 'browse'}
    <Browse bind:anyHasSubscriptions />
  {:else if opened}
    {#await opened}
      <div class="skeleton" class:wrap={whole} aria-hidden="true"><div></div><div></div></div>
    {:then { Page, of }}
      {#key of}
        <Page id={of.page === 'none' ? 'none' : of.page === 'ticket' ? `ticket:${of.id}` : of.id} />
      {/key}
    {:catch}
      <div class:wrap={whole}>
        <h1>{say('problem.title')}</h1>
        <ProblemBox problem={{ code: online ? 'unreachable' : 'offline', status: 0 }} retry={() => location.reload()} />
      </div>
    {/await}
  {/if}
</main>
{#if !alone}<footer class="foot">
  <div class="wrap">
    {#if brand()?.email || phone()}<p class="reach contact">{say('reach', { house: houseName() })} {#if phone()}<a href={phone()?.href} translate="no">{phone()?.text}</a>{/if} {#if brand()?.email}<a href="mailto:{brand()?.email}">{brand()?.email}</a>{/if}</p>{/if}
    {#if links.length}<div class="links reach">{#each links as { label, url }, n (n)}<a href={url}><strong>{inLanguage(label)}</strong></a>{/each}</div>{/if}
    <div class="links">
      {#if brand()?.sells_packages}<a href={subscriptionsLink()}>{say('nav.subscriptions')}</a>{/if}
      {#if brand()?.sells_gifts}<a href="/gift/{brand()?.id}">{say('gifts')}</a>{/if}
      {#if brand()?.sells_memberships}<a href="/join{ofHouse()}">{say('nav.join')}</a>{/if}
      {#if brand()?.takes_donations}<a href="/donate{ofHouse()}">{say('nav.donate')}</a>{/if}
      {#if brand()}<a href="/api/v1/organizations/{brand()?.id}/events.ics" type="text/calendar">{say('nav.feed')}</a>{/if}
      <a href="/help{ofHouse()}">{say('nav.help')}</a>
      <a href="/accessibility{ofHouse()}">{say('nav.accessibility')}</a>
      <a href="/terms{ofHouse()}">{say('nav.terms')}</a>
      <a href="/privacy{ofHouse()}">{say('nav.privacy')}</a>
      <a href="/legal{ofHouse()}">{say('nav.legal')}</a>
      {#if brand()?.has_contracts || isShared}<a href="/withdraw?cancel{ofHouse().replace('?', '&')}">{say('nav.cancel')}</a>{/if}
      <a href="/account">{say('account')}</a>
    </div>
    {#if (brand()?.sells_gifts || brand()?.has_contracts || isShared) && !isCancelling}<a class="button small withdraw" href="/withdraw{ofHouse()}">{say('nav.withdraw')}</a>{/if}
    <div class="choices"><Choices /></div>
    {#if sellerLine()}<p class="reach dim">{sellerLine()}</p>{/if}
  </div>
</footer>{/if}

<style>
  main:focus { outline: none; }
  .withdraw { border: 2px solid; }
  .choices { display: flex; flex-wrap: wrap; gap: inherit; min-inline-size: 0; }
  .contact { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--s4); }
  @media (max-width: 69.99rem) { .own { display: none; } }
  .reach { flex-basis: 100%; max-inline-size: none; margin: 0; overflow-wrap: anywhere; }
</style>
