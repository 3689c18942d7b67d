<!-- Selling for one date, in three columns: tickets, seats and payment. A number and Enter twice make a sale. -->
<script lang="ts">
  import { onDestroy, tick, untrack } from 'svelte';
  import '$domain/seat-map/seats.css';
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { dayShort, time } from '$lib/i18n/format';
  import { go, here } from '$lib/navigation/router.svelte';
  import type { House } from '$domain/seat-map/house';
  import RecordNotices from '$admin/customers/records/CustomerRecordNotices.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { letters } from '$admin/shared/navigation/shortcuts.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { GROUP_PLACES_MAX } from '$admin/kit/limits';
  import type { LiveHouse } from '$admin/shared/showtimes/live-house.svelte';
  import { OwnTill } from '$admin/shared/tenders/till.svelte';
  import TillNote from '$admin/shared/tenders/TillNote.svelte';
  import Setup from '$admin/selling/printing/Setup.svelte';
  import { word as printing } from 'texts:admin-printing';
  import type { Shown } from '$admin/shared/showtimes/programme';
  import Reserve from '$admin/selling/reservations/Reserve.svelte';
  import Dates from '$admin/subscriptions/packages/PackageShowtimeList.svelte';
  import { isSoldAtDesk, type Subscription } from '$admin/shared/subscriptions/subscription';
  import { word as subscriptions } from 'texts:admin-subscriptions';
  import { tell } from 'texts:admin';
  import { columnsOf, sumOf } from '$admin/shared/desk/basket';
  import { leaveSale } from '$admin/shared/desk/sale-items.svelte';
  import { forCustomer, openFor, openRenewal, setBuyer } from './customer';
  import { isOnNow } from './dates';
  import Grid from './Grid.svelte';
  import { isText, shortcuts } from './keys';
  import { recallSale, rememberSale, type Sold } from './last-sale';
  import LastSale from './LastSale.svelte';
  import NextDates from './NextDates.svelte';
  import Passes from './DeskPassLinks.svelte';
  import Pay from './Pay.svelte';
  import { storeSale } from './reload';
  import { Sale } from './sale.svelte';
  import Seats from './Seats.svelte';
  import Step from './Step.svelte';
  import ToCollect from './ToCollect.svelte';
  import { word } from 'texts:admin-desk';

  let { live, house, shown, subscription }: { live: LiveHouse; house: House; shown: Shown; subscription?: Subscription | undefined } = $props();
  const { showtime, zone } = $derived(shown);
  const till = new OwnTill();
  const isAtDoor = new URLSearchParams(here.query).has('door');
  // None of these change while the component exists.
  // svelte-ignore state_referenced_locally
  const sale = new Sale({ house, showtime, subscription, isAtDoor, title: shown.event.title, zone, version: () => live.version, till, onsold });

  let grid: ReturnType<typeof Grid> | undefined = $state();
  let seats: ReturnType<typeof Seats> | undefined = $state();
  let pay: ReturnType<typeof Pay> | undefined = $state();
  let toCollect: ReturnType<typeof ToCollect> | undefined = $state();
  let lastSale: ReturnType<typeof LastSale> | undefined = $state();
  let reserveDialog: ReturnType<typeof Reserve> | undefined = $state();
  let last: Sold | undefined = $state.raw();
  let reserved: Schemas['Reservation'] | undefined = $state.raw();
  let lastHeight = $state(0);
  let headHeight = $state(0);
  $effect(() => {
    const head = document.querySelector<HTMLElement>('main > .head');
    const observer = new ResizeObserver(() => (headHeight = head?.offsetHeight ?? 0));
    if (head) observer.observe(head);
    return () => observer.disconnect();
  });
  let asks: 'reserve' | 'printer' | 'over' | undefined = $state();

  const known = $derived(live.version > 0);
  const otherDates = $derived(`/admin/desk${sale.items.length ? '' : forCustomer(sale.buyer.customer)}`);
  const step = $derived(sale.hold ? 3 : sale.chosen.length ? 2 : 1);
  const open = $derived(till.of(sale.currency));
  const dates = $derived(
    subscription?.dates.filter(({ status }) => status === 'included' || (sale.isRenewal && status === 'postponed')) ?? [],
  );

  const doorHref = $derived(`/admin/door/${subscription ? (subscription.dates.findLast((date) => isOnNow(date, now()))?.showtime ?? '') : showtime.id}`.replace(/\/$/, ''));

  async function focusGrid(): Promise<void> {
    await tick();
    if (!sale.hold && !document.querySelector('dialog[open]')) grid?.focus();
  }
  $effect(() => void focusGrid());
  $effect(() => {
    if (sale.refused?.code !== 'hold-expired' && !sale.expired) return;
    untrack(() => reserveDialog?.goBack());
    // The next Enter must not sell what is left of the sale unnoticed, but the rest of a name must not become shortcuts.
    void tick().then(() => (sale.expired || !isText(document.activeElement)) && grid?.focus());
  });
  $effect(() => {
    if (sale.saved) void untrack(() => toCollect?.load());
  });

  $effect(() => {
    const query = new URLSearchParams(here.query);
    const [customer, right] = [query.get('customer'), query.get('right')];
    if (!known || !(customer || right)) return;
    untrack(() => {
      // A reload must not book the seats a second time.
      go(here.path, true);
      if (right) void openRenewal(sale, right);
      else if (customer) void openFor(sale, customer, query.get('seats') === 'usual');
    });
  });

  function back(): void {
    asks = undefined;
    void focusGrid();
  }
  void recallSale().then((sold) => (last ??= sold));
  function onsold(sold: Sold): void {
    rememberSale(sold);
    [last, reserved] = [sold, undefined];
    void Promise.all([till.load(), toCollect?.load(), focusGrid()]);
  }
  function onreserved(reservation: Schemas['Reservation']): void {
    reserved = reservation;
    sale.finish();
    void toCollect?.load();
    back();
  }
  function collect(reservation: Schemas['Reservation']): void {
    void sale.collect(reservation);
    if (here.query) go(here.path, true);
  }
  function startOver(): void {
    if (sale.busy) return;
    sale.startOver();
    back();
  }
  let askedFrom: Element | null = null;
  function askToStartOver({ target }: Event): void {
    askedFrom = document.activeElement;
    // In a text field, Esc may be meant for the browser's suggestions.
    if (sale.hasEntries || (isText(target) && (sale.tickets || sale.items.length))) asks = 'over';
    else startOver();
  }
  async function carryOn(): Promise<void> {
    asks = undefined;
    await tick();
    if (askedFrom instanceof HTMLElement) askedFrom.focus();
  }
  async function find(): Promise<void> {
    if (!sale.ready) await sale.find();
    else await pay?.focus();
  }
  let isAddingDate = false;
  async function addDate(): Promise<void> {
    isAddingDate = await sale.keep();
    if (isAddingDate) go('/admin/desk');
  }
  onDestroy(() => {
    if (!isAddingDate) leaveSale();
  });
  async function reserve(): Promise<void> {
    if (await sale.prepareToReserve()) asks = 'reserve';
  }

  const onkeydown = shortcuts({
    escape: askToStartOver, r: reserve, a: addDate, d: () => sale.busy || go(otherDates), n: () => pay?.askName(), x: () => pay?.addLines(), m: () => seats?.chooseByHand(),
    c: () => pay?.choose('cash'), k: () => pay?.choose('card'), v: () => pay?.choose('gift'), i: () => pay?.choose('invoice'), f: () => pay?.choose('free'),
    p: () => lastSale?.print(), u: () => lastSale?.undo(),
    '+1': () => seats?.takeOther(0), '+2': () => seats?.takeOther(1), '+3': () => seats?.takeOther(2),
  });
  const types = $derived(columnsOf(sale.offers).length);
</script>

<svelte:window {onkeydown} onpagehide={() => storeSale(sale.items, sale.buyer, sale.payment.entered)} />
<Head title={tell('nav.desk')} window="{tell('nav.desk')}: {shown.event.title}">
  {#snippet sub()}{#if subscription}<a href="/admin/subscription/{subscription.id}"><strong>{subscription.name}</strong></a> · {subscriptions('subs.performances', { n: dates.length })}{#if subscription.renewal_phase}{' · '}<a href="/admin/subscription/{subscription.id}?view=renewal&list">{subscriptions('subs.renewal')}</a>{/if}{:else}<NextDates {shown} free={known ? sumOf(sale.offers.map((offer) => offer.free)) : undefined} />{/if}{/snippet}
  {#if isAtDoor}<a class="button" href={doorHref}>{word('desk.door')}</a>{:else}
  <a class="button" href={otherDates}>{word('desk.other')}<kbd aria-hidden="true">D</kbd></a>
  <button class="button" type="button" disabled={!sale.ready && !sale.tickets} title={word('desk.add.hint')} onclick={addDate}>{word('desk.add')}<kbd aria-hidden="true">A</kbd></button>
  {#if !sale.hasSubscription}<button class="button" type="button" disabled={(!sale.ready && !sale.tickets) || sale.isJoining} title={word('desk.reserve.hint')} onclick={reserve}>{word(sale.isAllReserved ? 'desk.reserve.change' : 'desk.reserve')}<kbd aria-hidden="true">R</kbd></button>{/if}{/if}
</Head>

<div class={['desk', { 'many-types': types > 3, 'no-letters': !letters.on }]} style:--head-height="{headHeight}px" style:--last-height="{lastHeight}px" style:--types={types}>
  <form id="tickets" class="stack tickets" onsubmit={(e) => { e.preventDefault(); void find(); }}>
    <Step number={1} at={step} title={subscription?.pass ? word('desk.passes') : subscription ? subscriptions('subs.tickets') : word('desk.tickets')}>
      <button class="button quiet" type="button" onclick={askToStartOver}>
        {word(sale.isAllReserved ? (sale.ready && !sale.waiver ? 'desk.leave' : 'desk.reserve.discard') : 'desk.over')}<kbd class="always" aria-hidden="true">Esc</kbd>
      </button>
    </Step>
    {#if subscription && !isSoldAtDesk(subscription)}<div class="note warn"><p><strong>{subscription.pass ? word('desk.pass.off') : subscriptions('subs.problem')}</strong><br />{subscription.problem ?? (subscription.state === 'on_sale' && subscription.sale === 'unavailable' ? subscriptions('subs.problem.other') : '')}</p></div>
    {:else if showtime.state !== 'on_sale' && showtime.state !== 'closed'}<div class="note warn"><p>{word('desk.off')}</p></div>{/if}
    {#if sale.reservation}<div class="note reserved"><p><strong>{word('desk.reserved.for', { name: sale.reservation.name })}</strong>{#if sale.reservation.note}<br />{sale.reservation.note}{/if}<span role="status">{#if sale.saved && !sale.waiver}<br />{word('desk.reserve.saved')}{/if}</span></p></div>{/if}
    {#if sale.isRenewal}<div class="note"><p>{subscriptions('subs.desk.renewal')}</p></div>{/if}
    {#if sale.hasOtherCurrency}<div class="note warn"><p>{word('desk.currency')}</p></div>{/if}
    <Grid bind:this={grid} {sale} {known} />
    {#if sale.member.schemes.length || sale.isPresale}{#await import('./DeskBenefitsNotice.svelte') then { default: Benefits }}<Benefits {sale} />{/await}{/if}
    {#each sale.overrides as override (override)}
      {@const opens = showtime.on_sale_from ?? ''}
      <label class="note warn check override" data-override={override}><input type="checkbox" value={override} bind:group={sale.allowed} onchange={() => { if (sale.refused?.code === 'not-on-sale') sale.refused = undefined; }} /><span><strong>{word(`desk.override.${override}`)}</strong><br />
        {word(`desk.override.${override}.more`, { when: `${dayShort(opens, zone)}, ${time(opens, zone)}`, limit: showtime.max_places_per_order ?? GROUP_PLACES_MAX, most: GROUP_PLACES_MAX })} {override === 'after_sale' ? '' : word('desk.override.log')}</span></label>
      {#if override === 'before_sale' && showtime.presales?.length}{#await import('$admin/catalogue/presales/PresaleSummary.svelte') then { default: Presales }}<div><Presales of={showtime} {zone} /><div class="small dim">{word('desk.presales')}</div></div>{/await}{/if}
    {/each}
    <p class="keys"><span><kbd>←</kbd><kbd>→</kbd><kbd>↑</kbd><kbd>↓</kbd>{word('desk.key.move')}</span><span><kbd>0</kbd>–<kbd>9</kbd>{word('desk.key.count')}</span><span><kbd>↵</kbd>{word('desk.key.enter')}</span></p>
    {#if subscription}<p class="small dim">{word(subscription.pass ? 'desk.pass.terms' : 'desk.subscription.terms')}</p>
    {:else}<Passes showtime={showtime.id} query={isAtDoor ? '?door' : ''} />{/if}
    {#if !subscription || subscription.presales?.some(({ voucher }) => voucher)}<label class="promo"><span>{word('desk.promo')}</span><input class="input" maxlength="32" autocomplete="off" autocapitalize="characters" spellcheck="false" readonly={sale.busy} bind:value={sale.voucher} oninput={() => sale.edit()} /></label>{/if}
    <!-- Enter in a cell submits the form, also while the button in the third column is another one. -->
    <button hidden aria-label={word('desk.find')}></button>
  </form>
  <div class="stack seats"><Seats bind:this={seats} {sale} {live} {step} /></div>
  <div class="pay"><Pay bind:this={pay} {sale} {step} {headHeight} {lastHeight} onreserve={reserve} onremoved={() => grid?.focus()} /></div>
  <div class="stack collect">{#if subscription}<Dates {dates} />{:else}<ToCollect bind:this={toCollect} showtime={showtime.id} current={sale.reservation?.hold.id} wanted={new URLSearchParams(here.query).get('collect')} oncollect={collect} />{/if}</div>
  <div class="last" bind:offsetHeight={lastHeight}>
    <RecordNotices onback={focusGrid} />
    <div class="row" aria-live="polite">
      {#if reserved}<p data-reserved><span class="sign ok" aria-hidden="true">✓</span>{word('desk.reserved', { name: reserved.name, when: `${dayShort(reserved.hold.expires_at, zone)}, ${time(reserved.hold.expires_at, zone)}` })}</p>{/if}
      {#key last}{#if last}<LastSale bind:this={lastSale} sold={last} {zone} onback={() => { void till.load(); void focusGrid(); }} />{/if}{/key}
    </div>
    <span class="push"><TillNote {till} currency={sale.currency} />{#if open}<span class="dim">, {word('desk.count.sold', { n: open.tickets_sold })}</span>{/if}</span>
    <button class="button quiet" type="button" onclick={() => (asks = 'printer')}>{printing('printing.setup')}</button>
  </div>
</div>

{#if asks === 'printer'}<Setup onclose={back} />
{:else if asks === 'over'}
  <Confirm title={word('desk.over.sure')} does={word('desk.over')} grave onyes={startOver} onno={carryOn}><p>{word('desk.over.more')}</p></Confirm>
{:else if asks === 'reserve'}
  {@const parts = sale.items.map((item) => ({ ...item, startsAt: item.showtime.starts_at }))}
  {@const known = sale.items.findLast((item) => item.reservation)?.reservation}
  <Reserve bind:this={reserveDialog} draft={sale.draft} {parts} {zone} total={sale.total} terms={sale.waived} waiver={sale.waiver} {known} warning={sale.lines.length ? word('desk.lines.not_reserved') : undefined} caller={sale.buyer} ondone={onreserved} onno={(caller, draft) => { setBuyer(sale, caller); sale.draft = draft; back(); }} />
{/if}

<style>
  :global(main):has(> .desk) { display: flex; flex-direction: column; padding-block-end: 0; }
  /* The tickets' column has room for the name of a price and a field for each ticket type, unless the plan would get too narrow. */
  .desk { --tickets: min(10rem + var(--types) * 4.75rem, 100% - 41rem); flex: 1; display: grid; grid-template: 'tickets seats pay' auto 'collect seats pay' 1fr 'last last last' auto / minmax(var(--tickets), 1fr) minmax(0, 1.15fr) 21.75rem; margin: calc(-1 * var(--gap)) calc(-1 * var(--gutter)) 0; }
  .desk > * { padding: var(--s4) var(--gutter); }
  /* A letter is shown only while it is a shortcut, as `keys.ts` decides. */
  :global(main:has(> .no-letters, > .desk :is(select, [role='grid'] *, input:not([type='checkbox'], [type='radio'], [inputmode='numeric'], [inputmode='decimal'], [data-keys])):focus) kbd:not(.always, .keys *)), :global(main:has(> .desk) :disabled kbd) { visibility: hidden; }
  .tickets { grid-area: tickets; }
  .seats { grid-area: seats; gap: var(--s3); border-inline-start: 1px solid var(--hair); }
  .pay { grid-area: pay; border-inline-start: 1px solid var(--hair); background: var(--card); }
  .collect { grid-area: collect; gap: var(--s2); border-block-start: 1px solid var(--hair); }
  .reserved { margin: 0; overflow-wrap: anywhere; }
  .override { align-items: start; margin: 0; }
  .override input { margin-block-start: 0.2rem; }
  .promo { display: grid; grid-template-columns: auto minmax(0, 1fr); align-items: center; gap: var(--s3); color: var(--ink-2); }
  .promo input { color: var(--ink); }
  .desk > .last { grid-area: last; position: sticky; inset-block-end: 0; z-index: 3; display: flex; flex-wrap: wrap; align-items: center; gap: var(--s2) var(--s3); min-block-size: 3.25rem; padding-block: var(--s2); border-block-start: 1px solid var(--hair); background: var(--card); }
  /* The last sale's buttons share a line with the till, so that the bar leaves room for the next payment. */
  .last > .row { display: contents; }
  [data-reserved] { display: flex; align-items: center; gap: var(--s2); flex-basis: 100%; max-inline-size: none; margin: 0; }
  /* The payment's column knows exactly what covers it, and has no room for the page's usual allowance on top. */
  @media (width > 50em) and (height > 30em) {
    :global(html:has(main > .desk)) { scroll-padding-block: 0; }
    .desk > :not(.pay, .last) :global(*) { scroll-margin-block: 7rem calc(var(--last-height) + var(--s5)); }
  }
  @media (min-width: 50.01em) and (max-width: 78em) {
    .many-types { grid-template: 'tickets pay' auto 'seats pay' auto 'collect pay' 1fr 'last last' auto / minmax(0, 1fr) 20rem; }
    .many-types .seats { border-inline-start: 0; border-block-start: 1px solid var(--hair); }
  }
  @media (max-width: 73.75em) {
    .desk { grid-template: 'tickets pay' auto 'seats pay' auto 'collect pay' 1fr 'last last' auto / minmax(0, 1fr) 20rem; }
    .seats { border-inline-start: 0; border-block-start: 1px solid var(--hair); }
  }
  @media (max-width: 50em) {
    .desk { grid-template: 'tickets' 'pay' 'last' 'seats' 'collect' / minmax(0, 1fr); align-content: start; }
    .pay { border-inline-start: 0; border-block-start: 1px solid var(--hair); }
    .desk > .last { position: static; }
  }
</style>
