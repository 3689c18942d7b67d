<!-- An order: whether it is paid, its tickets, and what can be done with it. Once opened, it also opens without a
     network. The same page shows a single ticket, and orders without tickets, as for a gift voucher. -->
<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { cluster } from '$lib/api/clock';
  import { follow } from '$lib/api/follow';
  import { ofOrder, ticketTokenIn, tokenIn } from '$lib/api/kept';
  import { isFinal, lostReason, type Problem } from '$lib/api/problem';
  import { localZone } from '$lib/i18n/format';
  import { hasMailServer } from '$lib/i18n/words.svelte';
  import { t } from 'texts:order';
  import { printableGift } from '$domain/order-lines/lines';
  import { home, wear } from '$lib/components/brand.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { printOn } from '$lib/components/paper.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { go, here, rename, seatsLink } from '$lib/navigation/router.svelte';
  import { forgetsSites } from '$domain/offline/keep-offline';
  import { headingOf, isEmailCheckDue, isJustPaid } from '$shop/orders/heading';
  import { packagesIn } from '$domain/orders/items';
  import OrderShowtimeNotices from '$shop/orders/OrderShowtimeNotices.svelte';
  import SingleTicketView from '$shop/orders/SingleTicketView.svelte';
  import { OpenOrder } from '$shop/orders/open-order.svelte';
  import OrderPaymentStatus from '$shop/orders/OrderPaymentStatus.svelte';
  import OrderRefundList from '$shop/orders/OrderRefundList.svelte';
  import OrderView from '$shop/orders/OrderView.svelte';
  import { orderLink } from '$shop/my-tickets/bookings';
  import { tokenByAddress } from '$shop/my-tickets/received-tickets';

  let { id }: { id: string } = $props();
  /** While something is under way, the order is read again: soon at first, then less and less often. */
  const LOOK_FIRST_MS = 700;
  const LOOK_LAST_MS = 8_000;
  /** A bank transfer takes days. */
  const LOOK_TRANSFER_MS = 300_000;

  // The page is made anew for each path.
  const open = untrack(() => new OpenOrder(id, id.startsWith('ticket:') ? id.slice('ticket:'.length) : undefined));
  const { ticketId } = open;
  let isTransferred = $state(false);
  let readAt = 0;
  let mainHeading: HTMLElement | undefined = $state();
  const { order, problem, paying, changes, options, performances } = $derived(open);
  const query = $derived(new URLSearchParams(here.query));
  const lost = $derived(lostReason(problem));
  const isUnknown = $derived(problem?.status === 404 || problem?.status === 401);
  const first = $derived(performances[0]);
  const event = $derived(first && open.events[first.event]);
  const zone = $derived(first ? (first.zone ?? 'UTC') : localZone);
  /** The performance whose tickets are being exchanged. */
  const changing = $derived(
    open.showtimes[open.valid.find(({ showtime }) => showtime === query.get('change'))?.showtime ?? ''],
  );
  const voucher = $derived(order && query.has('voucher') && printableGift(order, query.get('voucher')));
  const packages = $derived([...packagesIn(order ?? {})]);
  const canChange = $derived(!ticketId && !open.isExchangePending && !open.keptAt && (options || !open.optionsProblem));
  const ordered = $derived([
    ...packages.map(([, name]) => name),
    ...performances
      .filter(({ id }) => open.items.some((item) => item.showtime === id && !item.package))
      .map((one) => open.titleOf(one)),
  ]);
  const hasChoice = $derived(performances.some((showtime) => open.allows('choice', showtime)));
  const headline = $derived(order && changes?.headline(order, hasChoice));
  const heading = $derived(headingOf(open, headline?.title));
  /** Where the buyer of an order that has ended can start over. */
  const startOverLink = $derived.by(() => {
    if (!first || !open.isPublished) return home();
    if (packages[0]) return seatsLink(packages[0][0]);
    return open.hasSeveral ? home() : seatsLink(first.id);
  });
  $effect(() => void (event && wear(event.organization)));
  printOn('whole', () => event?.images?.[0]);

  async function load(): Promise<void> {
    if (isTransferred) return;
    readAt = cluster.now();
    const linked = tokenIn(here.hash);
    open.token = linked ?? ofOrder(id)?.token ?? open.token;
    await open.load(ticketTokenIn(here.hash) ?? tokenByAddress(ticketId) ?? '');
    // The link was dead, and this device's own token has opened the order instead.
    if (linked && linked !== open.token && linked === tokenIn(here.hash)) rename(here.path + here.query);
  }
  onMount(() => {
    void load().then(() => {
      if (query.has('refunded')) void focusOn('refunds');
      else if (query.has('added')) void focusOn('lines');
    });
    const lookLast = () => (order?.state === 'pending' && order.transfer ? LOOK_TRANSFER_MS : LOOK_LAST_MS);
    const awaitsEmail = () => !!order && !ticketId && hasMailServer() && isEmailCheckDue(order, readAt, cluster.now());
    return follow(load, () => open.isUnsettled || awaitsEmail(), LOOK_FIRST_MS, lookLast);
  });

  async function showExchanged(exchanged: Schemas['Order'], link: string): Promise<void> {
    open.order = exchanged;
    go(link, true);
    scrollTo(0, 0);
    await load();
    mainHeading?.focus({ preventScroll: true });
  }
  async function showRefunded(refunded: Schemas['Order']): Promise<void> {
    await open.show(refunded);
    await focusOn('refunds');
  }
  async function focusOn(heading: string): Promise<void> {
    await tick();
    document.getElementById(heading)?.focus();
  }
</script>

<!-- A new link to the same order differs only behind the #, so it does not load the page again. -->
<svelte:window onhashchange={() => problem && load()} />

{#snippet progress(order: Schemas['Order'], again: string)}<OrderPaymentStatus
    {open}
    {order}
    {zone}
    {again}
  />{/snippet}
{#snippet refunds(order: Schemas['Order'])}<OrderRefundList {open} {order} {zone} />{/snippet}
{#snippet missingPerformance(cause: Problem)}
  <ProblemBox problem={isFinal(cause) ? { ...cause, code: 'order.performance' } : cause} retry={load} />
{/snippet}

<Title text={ticketId && event ? event.title : changing && changes ? changes.t('change.title') : heading} />
{#if problem}
  <div class="wrap unknown">
    {#if ticketId && problem.status === 409}
      {#await import('$shop/ticket-transfers/Over.svelte') then { default: Over }}<Over
          isTakenBack={problem.reason === 'ticket-taken-back'}
        />{/await}
    {:else if lost}
      {#await import('$shop/orders/LostOrderNotice.svelte') then { default: LostOrder }}
        <LostOrder reason={lost} organization={problem.organization} />
      {/await}
    {:else if isUnknown && query.has('exchange')}
      {#await import('$shop/exchanges/ExchangeOtherBrowserNotice.svelte') then { default: OtherBrowser }}<OtherBrowser
        />{/await}
      <p class="row"><a class="button main" href="/find">{t('nav.find')}</a></p>
    {:else if isUnknown && query.has('added')}
      {#await import('$shop/basket/PaymentOutcomeView.svelte') then { default: PaymentOutcome }}
        <PaymentOutcome token={query.get('payment') ?? ''} buying="lines" />
      {/await}
    {:else if isUnknown}
      <h1>{t('order.unknown')}</h1>
      <p class="say">{t('order.unknown.more')}</p>
      {#await import('$domain/account/SignInLinkForm.svelte') then { default: AskForLink }}<AskForLink
          next="/find"
          isMain
        />{:catch}{/await}
    {:else}
      <h1>{t('problem.title')}</h1>
      <ProblemBox {problem} retry={load} />
    {/if}
  </div>
{:else if order?.gift && paying}
  <paying.GiftOrder {order} gift={order.gift} token={open.token} {zone} {heading} {progress} {refunds} />
{:else if voucher}
  {#await import('$shop/order-lines/GiftPrintView.svelte') then { default: PrintVoucher }}
    <PrintVoucher line={voucher} back={orderLink(id, open.token)} />
  {/await}
{:else if order && open.onlyLines}
  <open.onlyLines.LinesOrder {open} {order} {heading} {progress} {refunds} />
{:else if order && changing && canChange}
  {const event = $derived(open.events[changing.event])}
  {#await import('$shop/exchanges/ExchangeWizard.svelte') then { default: Exchange }}
    {#if event && options}
      <Exchange
        {order}
        showtime={changing}
        {event}
        token={open.token}
        {options}
        seasonTickets={open.seasonTickets}
        finish={showExchanged}
      />
    {/if}
  {:catch}
    <div class="wrap">
      <ProblemBox
        problem={{ code: navigator.onLine ? 'unreachable' : 'offline', status: 0 }}
        retry={() => location.reload()}
      />
    </div>
  {/await}
{:else if event && first}
  <section class="paper">
    <div class="wrap">
      <h1 tabindex="-1" bind:this={mainHeading} data-state={order?.state} class={{ plain: !!ticketId }}>
        {ticketId ? event.title : heading}
      </h1>
      {#if order && !ticketId}
        {#if headline?.more}<p class="say">{headline.more}</p>
        {:else if order.status === 'booked' && order.state === 'paid' && !headline}
          <p class="say">
            {#if isJustPaid(order)}
              {const isLate = $derived(order.email_delayed && hasMailServer())}
              {t(isLate ? 'order.paid.late' : 'order.paid.more', { email: order.buyer.email ?? '' })}
            {/if}
            {t(forgetsSites() ? 'order.save' : 'order.offline')}
          </p>
        {:else if !open.tickets.length}
          <p class="say">
            {#each ordered as text, n (n)}{#if n}<br />{/if}{text}{/each}
          </p>
        {/if}
        <p class="say" data-reference><Filled text={t('order.reference')} reference={order.booking_reference} /></p>
      {/if}
    </div>
  </section>
  <div class="wrap body">
    {#if open.performanceProblem && !open.keptAt}{@render missingPerformance(open.performanceProblem)}{/if}
    <OrderShowtimeNotices {open} {zone} onrefunded={showRefunded} />
    {#if ticketId}<SingleTicketView {open} showtime={first} bind:isTransferred />
    {:else if order}
      {@render progress(order, startOverLink)}
      <OrderView {open} {order} {zone} onrefunded={showRefunded} />
    {/if}
  </div>
{:else if open.performanceProblem}
  <div class="wrap unknown">
    <h1>{t('problem.title')}</h1>
    {#if order}
      <p class="say" data-reference><Filled text={t('order.reference')} reference={order.booking_reference} /></p>
    {/if}
    {@render missingPerformance(open.performanceProblem)}
  </div>
{:else}
  <div class="skeleton wrap" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
{/if}

<style>
  .unknown {
    padding-block: var(--s6) var(--s7);
  }
  section .wrap {
    padding-block: var(--s4) var(--s6);
  }
  section h1:not(.plain) {
    font-size: var(--t-3xl);
    font-weight: 800;
    line-height: 0.95;
    letter-spacing: -0.045em;
  }
  h1.plain {
    font-size: var(--t-xl);
  }
  .unknown .say {
    margin-block-end: var(--s5);
  }
  .body {
    padding-block: var(--s5) var(--s7);
  }
  .body > :global(*) {
    max-inline-size: 56rem;
  }
  @media (max-width: 30rem) {
    section .say {
      font-size: var(--t-m);
    }
  }
  /* Where nothing else is to be said first, the first card lies on the paper's edge, and must differ from it. */
  @supports selector(:has(a)) {
    section:global(:has(+ .body > .cards:first-child)) .wrap {
      padding-block-end: calc(var(--s8) + var(--s5));
    }
    .body > :global(.cards:first-child) {
      margin-block-start: calc(-1 * var(--s8) - var(--s5));
    }
    .body > :global(.cards:first-child > :first-child) {
      --brief: var(--card);
      --on-brief: var(--ink);
    }
  }
</style>
