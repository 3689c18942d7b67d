// An order, or a single ticket, with all that a page needs to show it: performances, codes and what may be done with it.
import { client, given, type Schemas } from '$lib/api/client';
import { allKept, bearer, forget, holdToken, keep, knownAs, noteCredit, ofHold, ofOrder } from '$lib/api/kept';
import { now } from '$lib/api/now.svelte';
import { codeOf } from '$lib/api/pictures';
import { isFinal, lostReason, type Problem, problemOf, read } from '$lib/api/problem';
import { previewRefundAmount } from '$lib/api/refunds.svelte';
import { dayShort, lastDay, time } from '$lib/i18n/format';
import { hasOnlyLines, lineName, linesOf, showsLines } from '$domain/order-lines/lines';
import { Offers } from '$shop/order-lines/offers.svelte';
import { brandOf, inLanguage } from '$lib/components/brand.svelte';
import { inWords } from '$domain/showtimes/rows';
import { dropTicket } from '$domain/offline/keep-offline';
import { forgetReceived, keepReceived } from '$shop/my-tickets/received-tickets';
import { isPublished, readEvent, readShowtime, readVenue } from '$shop/showtimes/records';
import { currentItems, packagesIn } from '$domain/orders/items';
import { putAside } from './store-offline';
import { isRefused, replaceDeadToken } from './tokens';

type Order = Schemas['Order'];
type Ticket = Schemas['Ticket'];
type Showtime = Schemas['Showtime'];

const readTicket = async (ticket: string, headers: Record<string, string> = {}) =>
  (await given(client.GET('/api/v1/tickets/{ticket}', { params: { path: { ticket } }, headers }))) as Ticket;

const needsPayingParts = (order: Order): boolean =>
  !!(order.gift ?? order.transfer ?? order.unpaid ?? order.to_return ?? order.credit_withheld) ||
  order.payments.some(({ kind, method }) => kind === 'gift' || method === 'transfer') ||
  order.refunds.some((one) => one.credited ?? one.deducted ?? one.charged_back ?? one.to_pay_out);

export class OpenOrder {
  order: Order | undefined = $state.raw();
  /** A ticket that somebody passed on. Its holder is told nothing of its order. */
  lone: Ticket | undefined = $state.raw();
  showtimes: Record<string, Showtime> = $state({});
  events: Record<string, Schemas['Event']> = $state({});
  venues: Record<string, Schemas['Venue']> = $state({});
  house: Schemas['Brand'] | undefined = $state.raw();
  /** Each ticket's code and each season ticket's card as SVG. */
  codes: Record<string, string> = $state({});
  problem: Problem | undefined = $state.raw();
  /** Why a performance, its event or its venue is missing. The other performances are shown all the same. */
  performanceProblem: Problem | undefined = $state.raw();
  /** When the order was stored, if it comes from the service worker. */
  keptAt: string | undefined = $state();
  /** Empty for an order that is opened by its buyer's proved address. */
  token = $state('');
  /** The parts for bank transfers and gift vouchers, if the order needs them. */
  paying: typeof import('$shop/payments/order') | undefined = $state.raw();
  /** The parts for exchanges, resale and the choice after a cancellation, if the order needs them. */
  changes: typeof import('$shop/exchanges/order-page-parts') | undefined = $state.raw();
  /** The parts for season tickets, if the order has any. */
  season: typeof import('$shop/subscriptions/order-page-parts') | undefined = $state.raw();
  /** The parts for extras and donations, if the order has any. */
  lines: typeof import('$shop/order-lines/order-page-parts') | undefined = $state.raw();
  seasonTickets: Schemas['SeasonTicket'][] = $state.raw([]);
  seasonProblem: Problem | undefined = $state.raw();
  options: Record<string, Schemas['TicketOptions']> | undefined = $state.raw();
  optionsProblem: Problem | undefined = $state.raw();
  /** For each performance that has moved or is postponed, what the buyer can have back instead. */
  instead: Record<string, Schemas['Money'] | undefined> = $state({});
  readonly offers = new Offers();
  private holderToken = '';
  /** Whether the last read of the order or ticket was refused for good. */
  private isRefusedForGood = false;
  /** The tickets and season tickets whose codes were refused for good. */
  private refusedCodes: Record<string, boolean> = {};
  private readonly openedAs = knownAs();

  readonly items = $derived.by(() => (this.order ? currentItems(this.order) : []));
  readonly tickets: Ticket[] = $derived.by(() => {
    if (this.lone) return [this.lone];
    const isShown = ({ id, exchanged, resale }: Ticket) =>
      this.ticketId ? id === this.ticketId : !exchanged && !(resale && this.changes);
    return (this.order?.tickets ?? []).filter(isShown);
  });
  readonly valid = $derived(this.tickets.filter(({ state }) => state === 'valid'));
  readonly usable = $derived(this.tickets.filter((ticket) => this.isUsable(ticket)));
  /** The tickets that are not shown as the dates of a season ticket. If those cannot be loaded, that is all of them. */
  readonly singles = $derived(this.tickets.filter((ticket) => !this.isInSeason(ticket)));
  /** In the order of the tickets. */
  readonly performances: Showtime[] = $derived.by(() => {
    const ids = (this.ticketId ? this.tickets : this.items).map(({ showtime }) => showtime);
    return ids.flatMap((id, n) => (ids.indexOf(id) === n ? (this.showtimes[id] ?? []) : []));
  });
  readonly hasSeveral = $derived(this.items.some(({ showtime }) => showtime !== this.items[0]?.showtime));
  readonly isExchangePending = $derived.by(() => this.order?.exchange_payment?.state === 'pending');

  /** With `ticketId`, only that ticket is shown, and `id` is not used. */
  constructor(
    readonly id: string,
    readonly ticketId?: string,
  ) {}

  /** The parts for an order that has no places, but is not from the gift voucher shop. */
  get onlyLines(): OpenOrder['lines'] {
    return this.order?.items.length ? undefined : this.lines;
  }

  /** Whether the address that was proved when this was opened is so no longer. Nothing more is stored then. */
  get isSignedOut(): boolean {
    return !!this.openedAs && this.openedAs !== knownAs();
  }

  get headers(): Record<string, string> {
    return this.lone ? bearer(this.holderToken) : holdToken(this.token);
  }

  /** Whether all of the order's performances have public pages, to which a link may lead. */
  get isPublished(): boolean {
    const { performances, events } = this;
    return !this.performanceProblem && performances.every((showtime) => isPublished(showtime, events[showtime.event]));
  }

  /** Whether the order is about to change by itself, or something is missing that another read may bring. */
  get isUnsettled(): boolean {
    const { order, performanceProblem } = this;
    if (lostReason(this.problem) === 'lost-sale') return true;
    if (this.isRefusedForGood) return false;
    const awaitsCode = (id: string) => !this.codes[id] && !this.refusedCodes[id];
    return (
      order?.state === 'pending' ||
      this.isExchangePending ||
      !!order?.additions?.some(({ state }) => state === 'pending') ||
      !!order?.tickets.some(({ resale }) => resale === 'wanted_back') ||
      !!order?.refunds.some(({ state, to_pay_out }) => (state === 'pending' && !to_pay_out) || state === 'sent') ||
      this.valid.some((one) => this.needsCode(one) && awaitsCode(one.id) && (this.lone ?? !one.holder)) ||
      this.seasonTickets.some(({ id, card }) => card.code && awaitsCode(id)) ||
      (!!performanceProblem && !isFinal(performanceProblem))
    );
  }

  isInSeason({ season_ticket }: Ticket): boolean {
    return !!season_ticket && !this.ticketId && (this.seasonTickets.length > 0 || !this.seasonProblem);
  }

  /** A season ticket's dates need no codes of their own, unless one is asked for or the card does not work then. */
  private needsCode(ticket: Ticket): boolean {
    if (this.lone || !ticket.season_ticket) return true;
    if (this.ticketId) return ticket.showtime === this.tickets[0]?.showtime;
    const evening = this.seasonTickets.flatMap(({ evenings }) => evenings).find((one) => one.ticket === ticket.id);
    return evening ? evening.status === 'upcoming' && !evening.card_admits : !this.isInSeason(ticket);
  }

  /** Tickets for a cancelled performance stay valid until they are refunded or exchanged, but let nobody in. */
  isUsable({ state, showtime }: Ticket): boolean {
    return state === 'valid' && this.showtimes[showtime]?.state !== 'cancelled';
  }

  allows(what: 'exchange' | 'resale' | 'choice', { id }: Showtime, tickets = this.valid): boolean {
    return !this.isExchangePending && tickets.some((one) => one.showtime === id && this.options?.[one.id]?.[what]);
  }

  allowsExtras(showtime: string): boolean {
    const hasTicket = this.usable.some((ticket) => ticket.showtime === showtime);
    return (
      hasTicket && !this.keptAt && !this.isExchangePending && this.extrasAt(showtime).some(({ on_sale }) => on_sale)
    );
  }

  extrasAt(showtime: string): Schemas['OfferedExtra'][] {
    return this.offers.extrasAt(showtime, this.usable);
  }

  /** Whether the buyer may give a ticket back, by its event's rule or because its date has changed. */
  isReturnable({ id, event, showtime, season_ticket }: Ticket): boolean {
    // After an exchange the strictest rule of the chain applies, which only the server knows.
    if (this.order?.exchanges?.length) return !!this.options?.[id]?.refund;
    if (this.instead[showtime]) return true;
    if (season_ticket) return false;
    const [rule, starts] = [this.events[event]?.refunds, this.showtimes[showtime]?.starts_at];
    return !!rule && !!starts && now() < Date.parse(starts) - (rule.until_minutes_before_start ?? 0) * 60_000;
  }

  readonly keepsFees = ({ id, event, showtime }: Ticket): boolean =>
    !this.instead[showtime] && !!(this.options?.[id]?.refund ?? this.events[event]?.refunds)?.keep_fees;

  titleOf(showtime: Showtime | undefined): string {
    if (!showtime) return '';
    const [at, zone] = [showtime.starts_at, showtime.zone ?? 'UTC'];
    return `${this.events[showtime.event]?.title ?? ''}, ${dayShort(at, zone)}, ${time(at, zone)}${lastDay(showtime)}`;
  }

  /** Tells a ticket from the others for its performance. */
  readonly placeOf = ({ seat, label, number }: Ticket): string =>
    seat ? (inWords([label])[0] ?? label) : `${label} (${number})`;

  /** Tells a ticket from all others of the order. */
  readonly nameOf = (ticket: Ticket): string =>
    (this.hasSeveral ? `${this.titleOf(this.showtimes[ticket.showtime])}: ` : '') + this.placeOf(ticket);

  typeName(showtime: string, tier: string, type: string | null | undefined): string {
    const types = this.showtimes[showtime]?.price_tiers.find(({ id }) => id === tier)?.ticket_types;
    // A subscription may have a type that its performances do not.
    const own = type ? this.order?.season_tickets?.find(({ ticket_type }) => ticket_type === type) : undefined;
    return inLanguage(types?.find(({ id }) => id === type)?.name ?? own?.ticket_type_name ?? '', this.house);
  }

  readonly typeOf = ({ showtime, tier, ticket_type }: Ticket): string => this.typeName(showtime, tier, ticket_type);

  /** `holderToken` is the token of a transferred ticket. */
  readonly load = async (holderToken = this.holderToken): Promise<void> => {
    this.holderToken = holderToken;
    try {
      await (this.ticketId && holderToken ? this.loadPassed(this.ticketId) : this.loadOrder());
      this.isRefusedForGood = false;
    } catch (error) {
      const refused = problemOf(error);
      this.isRefusedForGood = isFinal(refused);
      // The ticket was transferred to somebody else, maybe while it was shown here.
      if (this.ticketId && refused.status === 409) {
        this.lone = undefined;
        this.forgetReceived();
        this.dropCode(this.ticketId);
      }
      // Tickets that are on the screen stay there, for the door.
      if (!(this.order ?? this.lone) || (this.isRefusedForGood && !this.valid.length))
        this.problem = refused.code === 'token-missing' ? { code: 'not-found', status: 404 } : refused;
    }
  };

  /** Shows the order as a change has left it. */
  async show(order: Order): Promise<void> {
    const hasChanged = !!order.exchanges?.length || order.tickets.some((one) => one.exchanged ?? one.resale);
    if (!this.ticketId && (order.exchange_payment ?? hasChanged))
      this.changes ??= await import('$shop/exchanges/order-page-parts').catch(() => undefined);
    if (needsPayingParts(order))
      this.paying ??= await import('$shop/payments/order').catch((error: unknown) => {
        // Tickets are shown without these parts, if need be.
        if (!order.tickets.length) throw error;
        return undefined;
      });
    if (!this.ticketId && showsLines(order))
      this.lines ??= await import('$shop/order-lines/order-page-parts').catch((error: unknown) => {
        if (hasOnlyLines(order)) throw error;
        return undefined;
      });
    await this.loadSeason(order);
    this.order = order;
    for (const { id, state } of order.tickets) if (state !== 'valid' && this.codes[id]) this.dropCode(id);
    noteCredit(order.id, !!order.credit?.length);
    // The header links to an order for as long as it can be paid.
    if (!this.keptAt && (order.state === 'pending' || allKept().some((one) => one.order === order.id && one.paysUntil)))
      import('$shop/basket/store.svelte').then(
        ({ markOrdered }) => markOrdered([], order),
        () => undefined,
      );
    void this.loadInstead(order);
  }

  /** Takes the ticket off "My tickets", unless a newer link to it has been opened since. */
  forgetReceived(): void {
    if (this.ticketId) forgetReceived(this.ticketId, this.holderToken);
  }

  /** Forgets a code that lets nobody in any more. */
  dropCode(ticket: string): void {
    delete this.codes[ticket];
    void dropTicket(ticket);
  }

  /** A ticket's page is opened from its order, which this browser has kept or which belongs to the proved address. */
  private async findOrder(ticket: string): Promise<string> {
    for (const { token } of allKept().filter(({ order }) => order)) {
      const found = await readTicket(ticket, holdToken(token)).catch(() => undefined);
      if (!found) continue;
      this.token = token;
      return found.order;
    }
    return (await readTicket(ticket).catch(() => undefined))?.order ?? 'none';
  }

  private async loadOrder(): Promise<void> {
    const params = { path: { order: this.ticketId ? await this.findOrder(this.ticketId) : this.id } };
    const { data, error, response } = await client.GET('/api/v1/orders/{order}', { params, headers: this.headers });
    const kept = ofOrder(params.path.order)?.token;
    // A link that has been replaced must not hide an order that this device can still open.
    if (isRefused(response) && kept && kept !== this.token) {
      this.token = kept;
      return this.loadOrder();
    }
    if (!data) throw await read(error, response.status);
    if (!this.order) void replaceDeadToken(data.id, this.token);
    // A buyer who is signed in is given the bare payment of a lost sale that could only be refunded.
    if (!data.items.length && !data.gift && !data.lines?.length)
      throw await read({ code: 'not-found', status: 404, reason: 'lost-sale-refunded' }, 404);
    this.keptAt = response.headers.get('x-kept') ?? undefined;
    await this.show(data);
    this.problem = undefined;
    // The page is shown with its first performance, and "My tickets" may be opened from then on.
    this.remember(data);
    const shown = (this.ticketId ? [...this.items, ...this.tickets] : this.items).map(({ showtime }) => showtime);
    if (hasOnlyLines(data)) shown.push(...linesOf(data).flatMap(({ showtime }) => showtime ?? []));
    // A season's card must not wait for its many dates.
    await Promise.all([this.loadCards(), this.loadPerformances(shown)]);
    await Promise.all([this.loadCodes(data.tickets), this.loadOptions(data), this.loadHouse(data.organization)]);
    this.loadExtras();
    await this.loadInstead(data);
    if (!this.keptAt && data.tickets.length) void putAside(this, data.tickets);
  }

  /** Loads a ticket that somebody passed on, or the one that it was exchanged for in the end. */
  private async loadPassed(id: string): Promise<void> {
    const headers = bearer(this.holderToken);
    const replaced: Ticket[] = [];
    let current = await readTicket(id, headers);
    while (current.replaced_by) {
      replaced.push(current);
      delete this.codes[current.id];
      current = await readTicket(current.replaced_by, headers);
    }
    await this.loadPerformances([current.showtime], true);
    this.lone = current;
    this.problem = undefined;
    const showtime = this.showtimes[current.showtime];
    const event = showtime && this.events[showtime.event];
    if (current.state !== 'valid') this.forgetReceived();
    else if (event && !this.isSignedOut) {
      const show = { showtime: showtime.id, title: event.title, startsAt: showtime.starts_at };
      keepReceived({ ticket: id, token: this.holderToken, ...show, zone: showtime.zone ?? 'UTC' });
    }
    await Promise.all([this.loadCodes([current]), event && this.loadHouse(event.organization)]);
    // The link names the first ticket, so the whole chain is needed without a network too.
    void putAside(this, [...replaced, current]);
  }

  /** With `again`, performances and events that are already known are read anew. */
  private async loadPerformances(ids: string[], again = false): Promise<void> {
    const problems: Problem[] = [];
    const loadOne = (id: string) =>
      this.loadPerformance(id, again).catch((error: unknown) => problems.push(problemOf(error)));
    const distinct = ids.filter((id, index) => ids.indexOf(id) === index);
    // A season has too many dates to ask for one after another. Other orders read a shared event or venue only once.
    if (this.order?.season_tickets?.length) await Promise.all(distinct.map(loadOne));
    else for (const id of distinct) await loadOne(id);
    this.performanceProblem = problems.find((problem) => !isFinal(problem)) ?? problems[0];
  }

  private async loadPerformance(id: string, again: boolean): Promise<void> {
    const booking = { id: this.ticketId || this.id, token: (this.ticketId && this.holderToken) || this.token };
    const showtime = (!again && this.showtimes[id]) || (await readShowtime(id, booking));
    const event = (!again && this.events[showtime.event]) || (await readEvent(showtime.event, booking));
    this.showtimes[id] = showtime;
    this.events[showtime.event] = event;
    if (showtime.venue) this.venues[showtime.venue] ??= await readVenue(showtime.venue, booking);
  }

  private async loadSeason({ id: order, season_tickets, tickets }: Order): Promise<void> {
    if (this.ticketId || !season_tickets?.length || !tickets.length) return;
    try {
      const [season, page] = await Promise.all([
        import('$shop/subscriptions/order-page-parts'),
        given(client.GET('/api/v1/season-tickets', { params: { query: { order } }, headers: this.headers })),
      ]);
      const { items } = page as { items: Schemas['SeasonTicket'][] };
      for (const { id, card } of this.seasonTickets)
        if (items.find((one) => one.id === id)?.card.code !== card.code) this.dropCode(id);
      [this.season, this.seasonTickets, this.seasonProblem] = [season, items, undefined];
    } catch (error) {
      this.seasonProblem = problemOf(error);
    }
  }

  private async loadCards(): Promise<void> {
    const missing = this.seasonTickets.filter(({ id, card }) => card.code && !this.codes[id]);
    await Promise.allSettled(missing.map(({ id }) => this.loadCode(id)));
  }

  /** Throws only if another attempt may succeed. A code is refused if it is somebody else's by now, for example. */
  private async loadCode(id: string): Promise<void> {
    try {
      this.codes[id] = await codeOf(id, this.headers);
    } catch (error) {
      this.refusedCodes[id] = isFinal(problemOf(error));
      if (!this.refusedCodes[id]) throw error;
    }
  }

  private loadExtras(): void {
    if (this.ticketId || this.keptAt || !this.usable.length) return;
    for (const { id, starts_at, ends_at } of this.performances)
      if (!this.offers.extras[id] && now() < Date.parse(ends_at ?? starts_at)) void this.offers.loadExtras(id);
  }

  private async loadHouse(organization: string): Promise<void> {
    this.house = await brandOf(organization);
  }

  /** Lists the order under "My tickets" in this browser. */
  private remember(whole: Order): void {
    const [{ token }, { id: order, items, organization, credit }] = [this, whole];
    if (!token) return;
    // One entry for a whole subscription, because its dates would push other orders out of the list.
    for (const [showtime, title] of packagesIn(whole)) {
      const first = items.find((item) => item.package === showtime);
      if (first && !allKept().some((one) => one.order === order && one.showtime === showtime))
        keep({
          hold: first.hold,
          token,
          showtime,
          title,
          startsAt: first.starts_at,
          zone: first.zone,
          order,
          organization,
        });
    }
    for (const { hold, showtime, title, starts_at: startsAt, zone } of items.filter((item) => !item.package)) {
      if (!this.items.some((item) => item.hold === hold)) forget(hold);
      // The hold of a waitlist offer outlasts an order that has ended, and may be in the basket again.
      else if (whole.next?.offers.some((offer) => offer.hold === hold) && whole.state !== 'pending' && ofHold(hold))
        continue;
      else if (!ofHold(hold)?.order) keep({ hold, token, showtime, title, startsAt, zone, order, organization });
    }
    if (hasOnlyLines(whole) && !whole.adds_to && !ofOrder(order)) {
      const title = linesOf(whole).map(lineName).join(' · ');
      keep({ hold: order, token, showtime: '', title, startsAt: whole.placed_at, zone: 'UTC', order, organization });
    }
    noteCredit(order, !!credit?.length);
  }

  private async loadCodes(tickets: Ticket[]): Promise<void> {
    for (const { id, state } of tickets.filter((ticket) => this.needsCode(ticket))) {
      if (state !== 'valid' || this.codes[id]) continue;
      try {
        await this.loadCode(id);
      } catch {
        // There is no network, so the ticket's number has to do.
        return;
      }
    }
  }

  private async loadOptions({ id, tickets }: Order): Promise<void> {
    const hasOptions = this.performances.some(
      ({ choice, event }) => choice || this.events[event]?.exchanges || this.events[event]?.resale,
    );
    const isAsked = /[?&]change=/.test(location.search);
    if (this.ticketId || !tickets.length || !(this.changes || this.season || isAsked || hasOptions)) return;
    try {
      this.changes ??= await import('$shop/exchanges/order-page-parts');
      this.options = this.keptAt ? undefined : await this.changes.readOptions(id, this.headers);
      this.optionsProblem = undefined;
    } catch (error) {
      this.optionsProblem = problemOf(error);
    }
  }

  private async loadInstead({ id: order }: Order): Promise<void> {
    if (this.ticketId || this.keptAt) return;
    for (const { id } of this.performances.filter(({ state, moved_from }) => state === 'postponed' || moved_from)) {
      const tickets = this.valid.filter(({ showtime }) => showtime === id).map((ticket) => ticket.id);
      const asked = { order, body: { tickets }, headers: this.headers };
      this.instead[id] = tickets.length ? await previewRefundAmount(asked).catch(() => undefined) : undefined;
    }
  }
}
