<!-- An order: whether it is paid, its tickets with their codes, and what can be done with it. Opened once it also opens without
     a network. The same page shows a single ticket, for the door, and the order for a gift voucher, which has no tickets. -->
<script lang="ts">
  import { asAddress, codeOf } from '../api/pictures';
  import { addressLine } from '../parts/address';
  import { brand, home, wear } from '../parts/brand.svelte';
  import { copy } from '../parts/copy';
  import { save } from '../parts/download';
  import { onMount, tick } from 'svelte';
  import { client, given, meta, type Schemas } from '../api/client';
  import { follow } from '../api/follow';
  import { allKept, bearer, forget, holdToken, keep, ofHold, ofOrder, ticketTokenIn, tokenIn } from '../api/kept';
  import { lostReason, type Problem, problemOf, read } from '../api/problem';
  import { now } from '../api/now.svelte';
  import { wouldGoBack } from '../api/refunds.svelte';
  import { date, day, dayShort, money, time } from '../i18n/format';
  import { say } from '../i18n/words.svelte';
  import Exact from '../parts/Exact.svelte';
  import Filled from '../parts/Filled.svelte';
  import { printOn } from '../parts/paper.svelte';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import Receipt from '../parts/Receipt.svelte';
  import Title from '../parts/Title.svelte';
  import { go, here } from '../router.svelte';
  import { directions } from '../show/directions';
  import { inWords, seatNotes } from '../show/rows';
  import { dropTicket, forgetsSites, keepOffline } from './keep-offline';
  import AfterReturns from './order/AfterReturns.svelte';
  import { currentItems } from './order/items';

  let { id }: { id: string } = $props();
  /** While something is under way it is looked at again: soon at first, then less and less. */
  const LOOK_FIRST_MS = 700;
  const LOOK_LAST_MS = 8_000;
  /** A bank transfer takes days. */
  const LOOK_TRANSFER_MS = 300_000;
  /** More tickets than this would push the payment and the PDF far down the page. */
  const UNFOLDED_MAX = 12;

  let order: Schemas['Order'] | undefined = $state.raw();
  let showtimes: Record<string, Schemas['Showtime']> = $state({});
  let events: Record<string, Schemas['Event']> = $state({});
  let venues: Record<string, Schemas['Venue']> = $state({});
  let codes: Record<string, string> = $state({});
  let problem: Problem | undefined = $state();
  let refusal: Problem | undefined = $state();
  let lone: Schemas['Ticket'] | undefined = $state();
  let keptAt: string | undefined = $state();
  let giving = $state(false);
  let refundButton: HTMLElement | undefined = $state();
  let refundsHeading: HTMLElement | undefined = $state();
  /** The parts for bank transfers and gift vouchers, if the order needs them. */
  let more: typeof import('../paying/order') | undefined = $state.raw();
  /** The parts for exchanges, resale and the choice after a cancellation, if the order needs them. */
  let changes: typeof import('./exchange/order') | undefined = $state.raw();
  let options: Record<string, Schemas['TicketOptions']> | undefined = $state.raw();
  let optionsProblem: Problem | undefined = $state.raw();
  let reselling = $state(false);
  let resaleButton: HTMLElement | undefined = $state();
  let mainHeading: HTMLElement | undefined = $state();
  let busy = $state(false);
  let copied = $state(false);
  /** Its holder transferred the ticket a moment ago: this is the last that they see of it. */
  let transferred = $state(false);
  const ticketId = $derived(id.startsWith('ticket:') ? id.slice(7) : undefined);
  const kept = $derived(ticketId ? undefined : ofOrder(id));
  let token = $state('');
  const lost = $derived(lostReason(problem));
  const payment = $derived(order?.payments[0]);
  const items = $derived(order ? currentItems(order) : []);
  const isExchangePending = $derived(order?.exchange_payment?.state === 'pending');
  const underway = $derived(order?.state === 'pending' || isExchangePending || order?.tickets.some((t) => t.resale === 'wanted_back') || (order?.refunds ?? []).some((r) => (r.state === 'pending' && !r.to_pay_out) || r.state === 'sent'));
  const tickets = $derived(lone ? [lone] : (order?.tickets ?? []).filter((t) => (ticketId ? t.id === ticketId : !t.exchanged && !(t.resale && changes))));
  const valid = $derived(tickets.filter((t) => t.state === 'valid'));
  /** Tickets for a cancelled performance stay valid until they are refunded or exchanged, but let nobody in. */
  const isUsable = (t: Schemas['Ticket']) => t.state === 'valid' && showtimes[t.showtime]?.state !== 'cancelled';
  const usable = $derived(tickets.filter(isUsable));
  /** The performance whose tickets are being exchanged. */
  const changing = $derived(showtimes[valid.find((t) => t.showtime === new URLSearchParams(here.query).get('change'))?.showtime ?? '']);
  const justIssued = $derived(new Set(order && changes?.justIssued(order)));
  const newFirst = $derived([...tickets].sort((a, b) => Number(justIssued.has(b.id)) - Number(justIssued.has(a.id))));
  const isLarge = $derived(tickets.length > UNFOLDED_MAX);
  let showsTickets = $state(false);
  /** A code is still to be had. */
  const incomplete = $derived(valid.some((t) => !codes[t.id] && (lone || !t.holder)));
  const first = $derived(showtimes[(ticketId ? tickets[0]?.showtime : items[0]?.showtime) ?? '']);
  /** The performances on this page, in the order of the tickets. */
  const performances = $derived([...new Set((ticketId ? tickets : items).map((one) => one.showtime))].flatMap((of) => showtimes[of] ?? []));
  const hasSeveral = $derived(new Set(items.map((item) => item.showtime)).size > 1);
  const event = $derived(first && events[first.event]);
  $effect(() => void (event && wear(event.organization)));
  const wallets = $derived(brand()?.wallets);
  printOn('whole', () => event?.images?.[0]);
  const zone = $derived(first ? (first.zone ?? 'UTC') : Intl.DateTimeFormat().resolvedOptions().timeZone);
  const link = $derived(order ? `${location.origin}/o/${order.id}${token && `#${token}`}` : '');
  /** By performance, what goes back if its new date, or none, does not suit: nothing where it is the buyer's date. */
  let instead: Record<string, Schemas['Money'] | undefined> = $state({});
  $effect(() => {
    instead = {};
    if (!order || ticketId || keptAt) return;
    for (const { id: showtime } of performances.filter((one) => one.state === 'postponed' || one.moved_from)) {
      const body = { tickets: valid.filter((t) => t.showtime === showtime).map((t) => t.id) };
      if (body.tickets.length) wouldGoBack({ order: order.id, body, headers: holdToken(token) }).then((all) => (instead[showtime] = all), () => undefined);
    }
  });
  /** The tickets that the buyer may give back, by their event's rule or because their date has changed. */
  const returnable = $derived(ticketId ? [] : valid.filter((t) => {
    // After an exchange the strictest rule of the chain applies, which only the server knows.
    if (order?.exchanges?.length) return options?.[t.id]?.refund;
    const [rule, starts] = [events[t.event]?.refunds, showtimes[t.showtime]?.starts_at];
    return instead[t.showtime] || (rule && starts && now() < Date.parse(starts) - (rule.until_minutes_before_start ?? 0) * 60_000);
  }));
  const refundLabel = $derived(more && order?.unpaid ? more.tell('unpaid.return') : say('return'));
  const keepsFees = (t: Schemas['Ticket']) => !instead[t.showtime] && !!(options?.[t.id]?.refund ?? events[t.event]?.refunds)?.keep_fees;
  const allows = (what: 'exchange' | 'resale' | 'choice', s: Schemas['Showtime']) => !isExchangePending && valid.some((t) => t.showtime === s.id && options?.[t.id]?.[what]);
  const headline = $derived(order && changes?.headline(order, performances.some((s) => allows('choice', s))));
  /** At the door: the tickets for the same performance that this browser can show. */
  const party = $derived(ticketId ? (order?.tickets ?? []).filter((t) => t.showtime === first?.id && (t.id === ticketId || (t.state === 'valid' && !t.holder))) : []);
  const nth = $derived(party.findIndex((t) => t.id === ticketId));

  async function findOrder(): Promise<string> {
    if (!ticketId) return id;
    // A ticket's page is opened from its order: one of those kept here has it.
    for (const one of allKept().filter((k) => k.order)) {
      const of = await given(client.GET('/api/v1/tickets/{ticket}', { params: { path: { ticket: ticketId } }, headers: holdToken(one.token) })).catch(() => undefined) as Schemas['Ticket'] | undefined;
      if (of) {
        token = one.token;
        return of.order;
      }
    }
    // Or it belongs to the account that is signed in.
    const own = await given(client.GET('/api/v1/tickets/{ticket}', { params: { path: { ticket: ticketId } } })).catch(() => undefined) as Schemas['Ticket'] | undefined;
    return own?.order ?? 'none';
  }

  async function load(): Promise<void> {
    if (transferred) return;
    try {
      const passed = ticketId && ticketTokenIn(here.hash);
      if (passed) return await loadPassed(ticketId as string, passed);
      token = tokenIn(here.hash) ?? kept?.token ?? token;
      const of = await findOrder();
      // Without a token it is shown to whoever is signed in with the address that it was given.
      const headers = holdToken(token);
      const { data, error, response } = await client.GET('/api/v1/orders/{order}', { params: { path: { order: of } }, headers });
      if (!data) throw read(error, response.status);
      // A buyer who is signed in is given the bare payment of a lost sale that could only be refunded.
      if (!data.items.length && !data.gift) throw read({ code: 'not-found', status: 404, reason: 'lost-sale-refunded' }, 404);
      await loadMoreFor(data);
      keptAt = response.headers.get('x-kept') ?? undefined;
      order = data;
      problem = undefined;
      const current = currentItems(data);
      const isCurrent = (hold: string) => current.some((item) => item.hold === hold);
      for (const item of data.items.filter(({ hold, showtime }) => isCurrent(hold) || (ticketId && showtime === tickets[0]?.showtime))) {
        showtimes[item.showtime] ??= await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime: item.showtime } } }));
        const s = showtimes[item.showtime] as Schemas['Showtime'];
        events[s.event] ??= await given(client.GET('/api/v1/events/{event}', { params: { path: { event: s.event } } }));
        if (s.venue) venues[s.venue] ??= await given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue: s.venue } } }));
        const title = events[s.event]?.title ?? '';
        if (token && !ofHold(item.hold)?.order) keep({ hold: item.hold, token, showtime: s.id, title, startsAt: s.starts_at, zone: s.zone ?? 'UTC', order: data.id });
      }
      for (const { hold } of data.items) if (token && !isCurrent(hold)) forget(hold);
      if (!keptAt) updateHeader(data);
      for (const ticket of data.tickets) if (ticket.state !== 'valid') delete codes[ticket.id];
      await Promise.all([readCodes(data.tickets, headers), loadOptions(data)]);
      if (!keptAt && data.tickets.length) void putAside(data.tickets, data);
    } catch (error) {
      const refused = problemOf(error);
      // The ticket was transferred to somebody else, maybe while it was shown here.
      if (ticketId && refused.status === 409) {
        lone = undefined;
        gone(ticketId);
      }
      // Tickets that are on the screen stay there, for the door.
      if ((!order && !lone) || (lostReason(refused) && !valid.length)) problem = refused;
      if (problem?.code === 'token-missing') problem = { code: 'not-found', status: 404 };
    }
  }
  /** The header links to an order for as long as it can be paid. */
  function updateHeader(of: Schemas['Order']): void {
    if (of.state === 'pending' || allKept().some((one) => one.order === of.id && one.paysUntil)) import('../basket/store.svelte').then(({ markOrdered }) => markOrdered([], of), () => undefined);
  }
  async function loadOptions(of: Schemas['Order']): Promise<void> {
    const hasOptions = performances.some((s) => s.choice || events[s.event]?.exchanges || events[s.event]?.resale);
    if (ticketId || !of.tickets.length || !(changes || changing || hasOptions)) return;
    try {
      changes ??= await import('./exchange/order');
      [options, optionsProblem] = [keptAt ? undefined : await changes.readOptions(of.id, holdToken(token)), undefined];
    } catch (error) {
      optionsProblem = problemOf(error);
    }
  }
  async function showExchanged(exchanged: Schemas['Order'], link: string): Promise<void> {
    order = exchanged;
    go(link, true);
    scrollTo(0, 0);
    await load();
    mainHeading?.focus({ preventScroll: true });
  }
  async function loadMoreFor(data: Schemas['Order']): Promise<void> {
    if (!ticketId && (data.exchange_payment || data.tickets.some((t) => t.exchanged || t.resale))) changes ??= await import('./exchange/order').catch(() => undefined);
    if (!(data.gift || data.transfer || data.unpaid || data.to_return || data.credit_withheld || data.payments.some((one) => one.kind === 'gift' || one.method === 'transfer') || data.refunds.some((one) => one.credited ?? one.deducted ?? one.charged_back ?? one.to_pay_out))) return;
    // Tickets are shown without them, if need be.
    more ??= await import('../paying/order').catch((error: unknown) => { if (!data.tickets.length) throw error; return undefined; });
  }
  /** A ticket that somebody passed on, or the one that it was exchanged for in the end: it alone, with its code. */
  async function loadPassed(ticket: string, theirs: string): Promise<void> {
    const headers = bearer(theirs);
    const readTicket = async (ticket: string) => (await given(client.GET('/api/v1/tickets/{ticket}', { params: { path: { ticket } }, headers }))) as Schemas['Ticket'];
    const replaced: Schemas['Ticket'][] = [];
    let current = await readTicket(ticket);
    while (current.replaced_by) {
      replaced.push(current);
      delete codes[current.id];
      current = await readTicket(current.replaced_by);
    }
    const s = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime: current.showtime } } }));
    showtimes[s.id] = s;
    events[current.event] = await given(client.GET('/api/v1/events/{event}', { params: { path: { event: current.event } } }));
    // The page gives directions to every venue that it has, so the old ticket's must go.
    venues = s.venue ? { [s.venue]: await given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue: s.venue } } })) } : {};
    [lone, problem] = [current, undefined];
    await readCodes([current], headers);
    // The link names the first ticket, so the whole chain is needed without a network too.
    void putAside([...replaced, current]);
  }

  /** Its code lets nobody in any more. */
  function gone(ticket: string): void {
    delete codes[ticket];
    void dropTicket(ticket);
  }

  async function readCodes(of: Schemas['Ticket'][], headers: Record<string, string>): Promise<void> {
    for (const ticket of of) {
      if (ticket.state !== 'valid' || codes[ticket.id]) continue;
      try {
        codes[ticket.id] = await codeOf(ticket.id, headers);
      } catch (error) {
        // Passed on: its code is somebody else's. Otherwise there is no network: the number stays until there is.
        if (problemOf(error).status !== 409) return;
      }
    }
  }
  async function putAside(tickets: Schemas['Ticket'][], of?: Schemas['Order']): Promise<void> {
    const answers = new Map<string, unknown>(of ? [[`/api/v1/orders/${of.id}`, of]] : []);
    for (const [key, s] of Object.entries(showtimes)) answers.set(`/api/v1/showtimes/${key}`, $state.snapshot(s));
    for (const [key, e] of Object.entries(events)) answers.set(`/api/v1/events/${key}`, $state.snapshot(e));
    for (const [key, v] of Object.entries(venues)) answers.set(`/api/v1/venues/${key}`, $state.snapshot(v));
    for (const t of tickets) if (t.state !== 'valid') await dropTicket(t.id);
    for (const t of tickets) answers.set(`/api/v1/tickets/${t.id}`, t);
    await wear(event?.organization);
    const house = brand();
    if (house) answers.set(`/api/v1/organizations/${house.id}`, $state.snapshot(house));
    const mark = house?.logo?.files?.[0]?.url;
    await keepOffline(answers, new Map(Object.entries(codes).map(([ticket, svg]) => [`/api/v1/tickets/${ticket}`, svg])), mark ? [mark] : []);
    document.documentElement.dataset.kept = 'yes';
  }

  onMount(() => {
    void load();
    return follow(load, () => underway || incomplete || lost === 'lost-sale', LOOK_FIRST_MS, () => (order?.state === 'pending' && order.transfer ? LOOK_TRANSFER_MS : LOOK_LAST_MS));
  });
  // The screen stays lit while a single ticket is shown to somebody.
  $effect(() => {
    if (!ticketId || !('wakeLock' in navigator)) return;
    const lock = navigator.wakeLock.request('screen').catch(() => undefined);
    return () => void lock.then((l) => l?.release());
  });

  async function cancel(): Promise<void> {
    if (!order) return;
    [busy, refusal] = [true, undefined];
    try {
      order = await given(client.POST('/api/v1/orders/{order}/cancel', { params: { path: { order: order.id } }, headers: holdToken(token), body: { reason: '' } as never }));
      updateHeader(order);
    } catch (error) {
      refusal = problemOf(error);
    }
    busy = false;
  }
  async function showRefunded(refunded: Schemas['Order']): Promise<void> {
    await loadMoreFor(refunded);
    [order, giving] = [refunded, false];
    await tick();
    refundsHeading?.focus();
  }
  /** The tickets on paper (all of the order, or the one that was passed on), or the order's dates for a calendar. */
  async function take(what: 'application/pdf' | 'text/calendar'): Promise<void> {
    [busy, refusal] = [true, undefined];
    try {
      const of = `/api/v1/orders/${order?.id}`;
      const [path, headers] = lone ? [`/api/v1/tickets/${lone.id}`, bearer(ticketTokenIn(here.hash) ?? '')] : [what === 'text/calendar' ? `${of}/calendar.ics` : `${of}/tickets`, holdToken(token)];
      await save(path, { ...headers, accept: what }, `${(hasSeveral ? order?.booking_reference : event?.title) ?? 'tickets'}.${what === 'text/calendar' ? 'ics' : 'pdf'}`);
    } catch (error) {
      refusal = problemOf(error);
    }
    busy = false;
  }
  async function share(): Promise<void> {
    copied = await copy(link);
    // To be copied by hand.
    if (!copied) prompt(say('link.copy'), link);
  }
  const pages: Record<string, string> = $derived(Object.fromEntries(Object.entries(codes).map(([ticket, svg]) => [ticket, asAddress(svg)])));
  const typeNames = (showtime: string) => (tier: string, type: string | null | undefined) => showtimes[showtime]?.price_tiers.find((t) => t.id === tier)?.ticket_types?.find((t) => t.id === type)?.name ?? '';
  const titleOf = (s: Schemas['Showtime'] | undefined) => (s ? `${events[s.event]?.title ?? ''}, ${dayShort(s.starts_at, s.zone ?? 'UTC')}, ${time(s.starts_at, s.zone ?? 'UTC')}` : '');
  const nameOf = (ticket: Schemas['Ticket']) => (hasSeveral ? `${titleOf(showtimes[ticket.showtime])}: ` : '') + (ticket.seat ? inWords([ticket.label])[0] : `${ticket.label} (${ticket.number})`);
  const notesOf = (ticket: Schemas['Ticket']) => seatNotes(order?.items.flatMap((item) => (item.showtime === ticket.showtime ? item.places : [])).find((place) => place.id === ticket.place) ?? {});
  const cost = (of: Schemas['Order']) => (of.exchanges?.length ? of.receipt.total : of.total);
  const heading = $derived(
    !order ? say('order') : order.refunds.some(({ state }) => state === 'failed') ? say('order.refund_failed') : headline?.title ?? more?.headingOf(order) ?? (order.state === 'pending' ? (payment?.state === 'capturing' || payment?.state === 'captured' ? say('order.confirming') : payment?.declined ? say('order.declined') : payment?.state === 'lapsing' || payment?.state === 'voiding' ? say('order.lapsed') : say('order.unpaid')) : say(order.state === 'failed' && order.history.some(({ step }) => step === 'lapsed') ? 'order.late' : (`order.${order.state}` as 'order.paid'))),
  );
</script>

{#snippet choice(instead: Schemas['Money'] | undefined)}
  {#if instead && more && order?.unpaid}<p>{more.tell('deducting.moved')} <more.InvoiceEffect amount={instead} unpaid={order.unpaid} /></p>
  {:else if instead}<p><Filled text={say('moved.choice')} sum={money(instead)} /></p>{/if}
{/snippet}

{#snippet progress(order: Schemas['Order'], again: string)}
  {@const ofGift = order.gift && more}
  {#if refusal}<ProblemBox problem={refusal} />{/if}
  {#if more}<more.Returning {order} /><more.Withheld {order} />{/if}
  {#if order.state === 'pending' && here.query === '?repriced'}<p class="note bad" role="alert">{say('order.repriced')}</p>{/if}
  {#if more && order.state === 'pending' && order.transfer}
    <more.Awaited {order} transfer={order.transfer} {zone} {busy} oncancel={cancel} />
  {:else if order.state === 'pending'}
    <div class="note {payment?.declined ? 'bad' : 'warn'}" role="status">
      {#if payment?.state === 'capturing' || payment?.state === 'captured'}
        <p>{ofGift ? ofGift.tell('gift.confirming') : say('order.confirming.more')}</p>
      {:else if payment?.page}
        <p>{payment.declined ? say('order.declined.more') : ofGift ? ofGift.tell('gift.unpaid') : say('order.unpaid.more')} {#if payment.pays_until}<Filled text={say('order.until')} time={time(payment.pays_until, Intl.DateTimeFormat().resolvedOptions().timeZone)} />{/if}</p>
        {#if order.buyer.email}<p>{say('order.unpaid.email', { email: order.buyer.email })}</p>{/if}
        <p class="row"><a class="button main" href={payment.page}><Filled text={say(payment.declined ? 'pay.again' : 'pay.on')} price={money(payment.amount)} /></a>
          <button class="button" type="button" disabled={busy} onclick={cancel}>{say('order.giveup')}</button></p>
      {:else}<h2>{say('order.asking')}</h2><p>{say('order.asking.more')}</p>{/if}
    </div>
  {:else if order.state === 'failed' || order.state === 'cancelled'}
    <p>{more?.endOf(order) ?? say(`order.${order.state}.more`)}</p>
    <p><a class="button main" href={again}>{say('choose.again')}</a></p>
  {/if}
{/snippet}

{#snippet refunds(order: Schemas['Order'])}
  {#if order.refunds.length}
    <h2 class="rule" tabindex="-1" bind:this={refundsHeading}>{more?.isOnlyDeducted(order) ? more.tell('heading.deducted') : more?.isOnlyCredited(order.refunds) ? more.tell('heading.credit') : say('refunds')}</h2>
    <ul class="plain">
      {#each order.refunds as refund (refund.id)}
        {@const paidBack = more?.paidBack(refund) ?? refund.amount}
        <li>
          {#if changes && (refund.exchange || refund.resale)}<div class="small dim">{changes.tell(refund.resale ? 'resale.refund' : 'change.refund')}</div>{/if}
          {#if more && refund.deducted}<more.Deducted {refund} deducted={refund.deducted} />
          {:else if paidBack.amount || !refund.amount.amount}<div class="row"><strong class="num"><Exact text={money(paidBack)} /></strong><span class="tag {refund.state === 'done' ? 'ok' : 'warn'}">{more && refund.to_pay_out && payment?.method === 'transfer' ? more.tell('refund.bank') : say(`refund.${refund.to_pay_out ? 'desk' : refund.state}` as 'refund.done')}</span></div>{/if}
          {#if more}<more.Credited {order} {refund} />{/if}
        </li>
      {/each}
    </ul>
  {/if}
{/snippet}

{#snippet receipt(order: Schemas['Order'])}
  <Receipt groups={items.map(({ showtime, places, areas }) => ({ title: hasSeveral ? titleOf(showtimes[showtime]) : '', places, areas, typeName: typeNames(showtime) }))} receipt={order.receipt} total={cost(order)} />
{/snippet}

{#snippet visit()}
  {#each usable.length ? Object.values(venues) : [] as venue (venue.id)}
    <p><strong>{venue.name}</strong><br />{addressLine(venue)}<br /><a class="no-print" href={directions(venue)} rel="noreferrer">{say('map.link')}</a></p>
  {/each}
  {#if usable.length && Object.values(venues).some((venue) => venue.notes)}
    {#await import('../parts/GettingThere.svelte') then { default: GettingThere }}<GettingThere venues={Object.values(venues)} />{/await}
  {/if}
{/snippet}

{#snippet passes()}
  {#if tickets.length}
    <ul class="plain stack">
      {#each newFirst as ticket (ticket.id)}
        {@const s = showtimes[ticket.showtime] ?? (first as Schemas['Showtime'])}
        <li class="pass torn across tear" class:void={!isUsable(ticket)} class:door={!!ticketId} data-ticket={ticket.id}>
          <div class="words">
            <p class="small dim">{events[ticket.event]?.title ?? event?.title}</p>
            <p class="seat"><Exact text={ticket.seat ? `${ticket.seat.section}, ${say('seat.name', { row: ticket.seat.row, seat: ticket.seat.number })}` : ticket.label} /></p>
            {#if notesOf(ticket)}<p><strong>{notesOf(ticket)}</strong></p>{/if}
            {#if ticket.entrance}<p class="small">{say('entrance', { name: ticket.entrance })}</p>{/if}
            <p>{day(s.starts_at, s.zone ?? 'UTC')}<br /><strong><Exact text={time(s.starts_at, s.zone ?? 'UTC')} /></strong>{#if s.venue && venues[s.venue]}&nbsp;· {venues[s.venue]?.name}{/if}{#if s.doors_at}<br /><Filled text={say('doors.open')} time={time(s.doors_at, s.zone ?? 'UTC')} />{/if}</p>
            <p class="small dim">{typeNames(ticket.showtime)(ticket.tier, ticket.ticket_type)}</p>
            {#if ticket.state !== 'valid'}<span class="tag warn">{say(ticket.exchanged ? 'ticket.exchanged' : 'ticket.void')}</span>
            {:else if !isUsable(ticket)}<span class="tag warn">{say('ticket.no_entry')}</span>
            {:else if changes && justIssued.size && justIssued.size < tickets.length}<span class="tag no-print" class:ok={justIssued.has(ticket.id)}>{changes.tell(justIssued.has(ticket.id) ? 'change.ticket.new' : 'change.ticket.same')}</span>{/if}
            {#if ticket.inside_since}<span class="tag ok"><Filled text={say('ticket.used')} time={time(ticket.inside_since, s.zone ?? 'UTC')} /></span>{/if}
            {#if ticket.holder}<p class="small">{say('ticket.passed', { name: ticket.holder.name })}</p>{/if}
            {#if !ticketId && isUsable(ticket) && !ticket.holder}<a class="small no-print" href="/t/{ticket.id}">{say('ticket.full')}</a>{/if}
            {#if wallets && !keptAt && isUsable(ticket) && codes[ticket.id]}
              {#await import('./wallet/AddToWallet.svelte') then { default: AddToWallet }}<AddToWallet ticket={ticket.id} {wallets} headers={lone ? bearer(ticketTokenIn(here.hash) ?? '') : holdToken(token)} />{/await}
            {/if}
          </div>
          <div class="code">
            {#if isUsable(ticket) && pages[ticket.id]}<img src={pages[ticket.id]} alt={say('ticket.code', { seat: inWords([ticket.label])[0] ?? '' })} />{/if}
            <span>{say('ticket.number')} <strong class="num"><Exact text={ticket.number} /></strong></span>
          </div>
        </li>
      {/each}
    </ul>
  {/if}
{/snippet}

<Title text={lone && event ? event.title : changing && changes ? changes.tell('change.title') : heading} />
{#if problem && ticketId && problem.status === 409}
  <div class="wrap unknown">{#await import('./pass/Over.svelte') then { default: Over }}<Over />{/await}</div>
{:else if lost}
  <div class="wrap unknown">{#await import('./lost-order/LostOrder.svelte') then { default: LostOrder }}<LostOrder reason={lost} organization={problem?.organization} />{/await}</div>
{:else if (problem?.status === 404 || problem?.status === 401) && new URLSearchParams(here.query).has('exchange')}
  <div class="wrap unknown">
    {#await import('./exchange/OtherBrowser.svelte') then { default: OtherBrowser }}<OtherBrowser />{/await}
    <p class="row"><a class="button main" href="/find">{say('nav.find')}</a></p>
  </div>
{:else if problem}
  <div class="wrap unknown">
    <h1>{problem.status === 404 || problem.status === 401 ? say('order.unknown') : say('problem.title')}</h1>
    {#if problem.status === 404 || problem.status === 401}
      <p class="say">{say('order.unknown.more')}</p>
      <p class="row"><a class="button main" href="/find">{say('nav.find')}</a></p>
    {:else}<ProblemBox {problem} retry={load} />{/if}
  </div>
{:else if lone && event && first}
  <section class="paper"><div class="wrap"><h1>{event.title}</h1></div></section>
  <div class="wrap body">
    {#if first.state === 'cancelled' || first.state === 'postponed'}<div class="note warn"><h2>{say(`state.${first.state}`)}</h2>{#if first.reason}<p>{first.reason}</p>{/if}</div>{/if}
    {#if lone.id !== ticketId && usable.length && !transferred}<p class="note no-print" role="status">{say('ticket.replaced')}</p>{/if}
    {#if !transferred}{@render passes()}{/if}
    {#if refusal}<ProblemBox problem={refusal} />{/if}
    {#if usable.length && !transferred}<p class="no-print actions"><button class="button" type="button" disabled={busy} onclick={() => take('application/pdf')}>{say('pdf')}</button></p>{/if}
    {#if !transferred}{@render visit()}{/if}
    {#if usable.length && !lone.inside_since}
      {#await import('./pass/PassOn.svelte') then { default: PassOn }}<PassOn {nameOf} tickets={transferred ? [] : valid} headers={bearer(ticketTokenIn(here.hash) ?? '')} onpassed={(ticket) => { transferred = true; gone(ticket); }} />{/await}
    {/if}
  </div>
{:else if order?.gift && more}
  <more.GiftOrder {order} gift={order.gift} {token} {zone} {heading} {progress} {refunds} />
{:else if order && changing && !ticketId && !isExchangePending && !keptAt && (options || !optionsProblem)}
  {@const event = events[changing.event]}
  {#await import('./exchange/Exchange.svelte') then { default: Exchange }}
    {#if event && options}<Exchange {order} showtime={changing} {event} {token} {options} finish={showExchanged} />{/if}
  {:catch}<div class="wrap"><ProblemBox problem={{ code: navigator.onLine ? 'unreachable' : 'offline', status: 0 }} retry={() => location.reload()} /></div>{/await}
{:else if order && event && first}
  <section class="paper">
    <div class="wrap">
      <h1 tabindex="-1" bind:this={mainHeading} data-state={order.state} class:plain={!!ticketId}>{ticketId ? event.title : heading}</h1>
      {#if !ticketId}
        <p class="say">{#if headline?.more}{headline.more}{:else if order.state === 'paid' && !headline}{say('order.paid.more', { email: order.buyer.email ?? '' })} {say(forgetsSites() ? 'order.save' : 'order.offline')}{:else}{#each performances as s, n (s.id)}{#if n}<br />{/if}{titleOf(s)}{/each}{/if}</p>
        <p class="say" data-reference><Filled text={say('order.reference')} reference={order.booking_reference} /></p>
      {/if}
    </div>
  </section>
  <div class="wrap body">
    {#if keptAt}<div class="note" role="status"><p><Filled text={say('order.kept')} when="{date(keptAt, zone, { day: 'numeric', month: 'short' })}, {time(keptAt, zone)}" /></p></div>{/if}
    {#each performances as s (s.id)}
      {@const zone = s.zone ?? 'UTC'}
      {#if s.moved_from}<div class="note warn" data-moved>{#if hasSeveral}<p>{titleOf(s)}</p>{/if}<h2><Filled text={say('moved')} from="{day(s.moved_from, zone)}, {time(s.moved_from, zone)}" /></h2>{@render choice(instead[s.id])}</div>{/if}
      {#if s.state === 'cancelled' || s.state === 'postponed'}<div class="note warn">{#if hasSeveral}<p>{titleOf(s)}</p>{/if}<h2>{say(`state.${s.state}`)}</h2>{#if s.reason}<p>{s.reason}</p>{/if}
        {#if changes && options && allows('choice', s)}<changes.Choice {order} showtime={s} {options} headers={holdToken(token)} {nameOf} paying={more} onrefunded={showRefunded} />
        {:else if !s.moved_from}{@render choice(instead[s.id])}{/if}</div>{/if}
    {/each}

    {@render progress(order, hasSeveral ? home() : `/s/${first.id}`)}
    {#if changes && order.exchange_payment && !keptAt}<changes.Payment {order} exchange={order.exchange_payment} {options} headers={holdToken(token)} onchanged={load} />{/if}
    {#if changes}<changes.Returned {order} headers={holdToken(token)} {nameOf} onchanged={load} />{/if}
    {#if !isLarge}{@render passes()}
    {:else}
      {#if more && order.unpaid}<more.Invoiced unpaid={order.unpaid} transfer={order.transfer} {zone} />{/if}
      <h2 class="rule">{say('order.tickets.yours')}</h2>
      {#each performances as s (s.id)}<p>{titleOf(s)}</p>{/each}
      {#if usable.length}<p class="no-print actions"><button class="button main" type="button" disabled={busy} onclick={() => take('application/pdf')}>{say('pdf')}</button></p>{/if}
      <details bind:open={showsTickets}><summary>{say('order.tickets.all', { n: tickets.length })}</summary>{#if showsTickets}{@render passes()}{/if}</details>
    {/if}

    {#if !ticketId}
      <div class="row no-print actions">
        {#if usable.length}
          <button class="button" type="button" disabled={busy} onclick={() => take('text/calendar')}>{say('calendar')}</button>
          {#if !isLarge}<button class="button" type="button" disabled={busy} onclick={() => take('application/pdf')}>{say('pdf')}</button>{/if}
        {/if}
        {#if token}<button class="button" type="button" onclick={share}>{copied ? say('link.copied') : say('link.copy')}</button>{/if}
        {#if changes}
          {#each performances.filter((s) => allows('exchange', s) && !allows('choice', s)) as s (s.id)}
            <a class="button" href={changes.stepLink({ change: s.id })}>{changes.tell(hasSeveral ? 'change.open.one' : 'change.open', { performance: titleOf(s) })}</a>
          {/each}
          {#if performances.some((s) => allows('resale', s))}<button class="button quiet" type="button" aria-expanded={reselling} bind:this={resaleButton} onclick={() => (reselling = !reselling)}>{changes.tell('resale.open')}</button>{/if}
        {/if}
        {#if returnable.length}<button class="button quiet" type="button" aria-expanded={giving} bind:this={refundButton} onclick={() => (giving = !giving)}>{refundLabel}</button>{/if}
      </div>
      {#if changes && valid.some((t) => options?.[t.id]?.exchange_refused === 'too-many-exchanges') && !performances.some((s) => allows('exchange', s))}<p class="small no-print">{changes.tell('change.used_up')}</p>{/if}
      {#if optionsProblem && !keptAt}<ProblemBox problem={optionsProblem} retry={load} />{/if}
      {#if reselling && changes && options}<changes.ResaleForm order={order.id} tickets={valid} {options} headers={holdToken(token)} {nameOf} {refundLabel} onchanged={load} onclose={() => { reselling = false; resaleButton?.focus(); }} />{/if}
      {#if giving}
        {#await import('./order/RefundForm.svelte') then { default: RefundForm }}
          <RefundForm {order} tickets={returnable} headers={holdToken(token)} {nameOf} {keepsFees} paying={more} onrefunded={showRefunded} oncancel={() => { giving = false; refundButton?.focus(); }} />
        {:catch}<ProblemBox problem={{ code: navigator.onLine ? 'unreachable' : 'offline', status: 0 }} />{/await}
      {/if}
      {#if token}<p class="small dim no-print">{say('link.more')}</p>{/if}
      {@render visit()}
      {#if valid.length && token && !keptAt && meta('push').length}
        {#await import('../messages/Notify.svelte') then { default: Notify }}<Notify about={{ order: order.id }} headers={holdToken(token)} />{/await}
      {/if}
      {#if (valid.length || order.text_messages_to) && !keptAt && meta('sms').length}
        {#await import('../messages/TextMe.svelte') then { default: TextMe }}<TextMe kind="order" about={order} headers={holdToken(token)} />{/await}
      {/if}
      {#if order.asked?.length && valid.length && !keptAt && performances.some((s) => now() < Date.parse(s.starts_at))}
        {#await import('../parts/Answered.svelte') then { default: Answered }}<Answered {order} headers={holdToken(token)} onsaved={(now) => (order = now)} />{/await}
      {/if}
      {#if usable.some((t) => !t.inside_since) && !keptAt}
        {#await import('./pass/PassOn.svelte') then { default: PassOn }}<PassOn {nameOf} tickets={usable.filter((t) => !t.inside_since && !t.holder)} hasTransferred={usable.some((t) => t.holder)} headers={holdToken(token)} onpassed={(ticket, now) => { gone(ticket); order = now ?? order; }} />{/await}
      {/if}
      {#if more && order.unpaid && !isLarge}<more.Invoiced unpaid={order.unpaid} transfer={order.transfer} {zone} />{/if}
      {#if changes && order.exchanges?.length}<changes.History {order} {zone} />{/if}
      {@render refunds(order)}
      <h2 class="rule">{say(!order.tickets.length || order.state === 'pending' || order.state === 'failed' || order.unpaid || order.refunds.some((one) => one.deducted) ? 'receipt' : 'receipt.paid')}</h2>
      {#if isLarge}<details><summary><span><Filled text={say('order.receipt.all')} total={money(cost(order))} /></span></summary>{@render receipt(order)}</details>
      {:else}{@render receipt(order)}{/if}
      {#if more}<more.Tenders {order} />{/if}
      <AfterReturns refunds={order.refunds} total={cost(order)} />
    {:else}
      {#if party.length > 1}
        <p class="row turn no-print">
          {#if party[nth - 1]}<a class="button small" href="/t/{party[nth - 1]?.id}">{say('ticket.previous')}</a>{/if}
          <span class="small">{say('ticket.nth', { nth: nth + 1, all: party.length })}</span>
          {#if party[nth + 1]}<a class="button small" href="/t/{party[nth + 1]?.id}">{say('ticket.next')}</a>{/if}
        </p>
      {/if}
      <p><a href="/o/{order.id}{token && `#${token}`}">{say('back.order')}</a></p>
    {/if}
  </div>
{:else}
  <div class="skeleton wrap" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  .unknown { padding-block: var(--s6) var(--s7); }
  section .wrap { padding-block: var(--s5) var(--s6); }
  h1 { font-size: var(--t-3xl); font-weight: 800; line-height: 0.95; letter-spacing: -0.045em; }
  .unknown h1 { font-size: var(--t-2xl); line-height: 1.08; }
  .say { margin-block-start: var(--s4); }
  .body { padding-block: var(--s5) var(--s7); }
  /* Where nothing else is to be said first, the tickets lie on the paper's edge. */
  @supports selector(:has(a)) {
    section:has(+ .body > ul:first-child) .wrap { padding-block-end: var(--s9); }
    .body > ul:first-child { margin-block-start: calc(-1 * var(--s8) - var(--s5)); }
  }
  h1.plain { font-size: var(--t-xl); }
  .code strong { display: inline-block; }
  .turn { justify-content: space-between; margin-block-start: var(--s4); }
  /* At the door the code is as large as the screen allows. */
  .door .code { padding: var(--s3); }
  .door .code img { inline-size: min(100%, 60vh); }
  @media (min-width: 56rem) { .door .code { inline-size: 26rem; } }
  .actions { margin-block: var(--s5) var(--s2); }
</style>
