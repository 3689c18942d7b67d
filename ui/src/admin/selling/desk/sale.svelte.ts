//! One sale at the desk, from the numbers typed to the order: what is asked for, what is held, and how it is paid.
import { onMount, untrack } from 'svelte';
import { client, given, type Schemas } from '$lib/api/client';
import { now } from '$lib/api/now.svelte';
import { Once } from '$lib/api/idempotency';
import { problemOf } from '$lib/api/problem';
import { language } from '$lib/i18n/words.svelte';
import { buyerOf, type Caller, callerOf, getsRecord, hasDetails, typedContact, unknownCaller } from '$admin/shared/customers/caller';
import { updateRecord } from '$admin/customers/records/record-updates.svelte';
import { Latest } from '$admin/kit/latest';
import { bodyOf, joinedIn, type Obstacle, obstacleOf, type WantedLine } from '$admin/shared/order-lines/wanted-lines';
import { boxOfficePayment } from '$admin/shared/tenders/box-office-payment';
import { Payment } from '$admin/shared/tenders/payment.svelte';
import type { Draft } from '$admin/selling/reservations/deadline';
import { withSeasonSeats } from '$admin/subscriptions/packages/as-showtime';
import { pathOf, type Subscription } from '$admin/shared/subscriptions/subscription';
import { sumOf, typedOf } from '$admin/shared/desk/basket';
import { Choice, type Desk } from './choice.svelte';
import { spacesFor } from './companions';
import { isOnNow } from './dates';
import { type Alternative, chosenAt } from './finding';
import { orderOf, samePlaces } from './holds';
import { dropItem, extendIfAttended, extendItems, keepBuyer, keepItem, linesWith, openDesk, type SaleItem, saleItem, saleItems, setAttended, skew, type Terms, timeLeft, wholeSale } from '$admin/shared/desk/sale-items.svelte';
import type { Sold } from './last-sale';
import { SaleMember } from './member.svelte';
import { SaleQuestions } from './questions.svelte';
import { lifting, needed } from '$admin/shared/desk/overrides';
import { ticketsIn } from '$admin/shared/desk/places';
import { agreedTerms, readReserved, readTogether } from './linked-reservations';

type Hold = Schemas['Hold'];

const WAYS = ['cash', 'card', 'gift', 'invoice', 'free'] as const;
const TICK_MS = 250;
const nobody = () => unknownCaller(language());

/** Create it while a component is initialised. When that goes, this date's seats stay in the sale until their time is up. */
export class Sale extends Choice {
  buyer = $state(nobody());
  /** What was entered under Reserve, while that dialog is closed. */
  draft: Draft | undefined = $state.raw();
  /** The note that could not be added to the last sale. */
  lostNote = $state('');
  /** Whether credit was taken out of the payment because the customer changed. */
  hasLostCredit = $state(false);
  /** Whether the season tickets take the place of the customer's open offer, if the clerk has been shown one. */
  replacesOffer: boolean | undefined;
  /** Another date whose seats were released because time ran out. */
  expired: SaleItem | undefined = $state.raw();
  /** This date's hold as it was when it last got another customer's prices. */
  repriced: Hold | undefined;
  /** Milliseconds until the first hold of the sale lapses. */
  left: number | undefined = $state();
  readonly payment: Payment;
  readonly member: SaleMember;
  readonly questions: SaleQuestions;
  /** Whether the button that was pressed last also lets the people in. */
  letsIn = false;
  /** What several holds cost together, which need not be their sum. */
  #quoted: { contents: string; options: Schemas['PaymentOptions'] } | undefined = $state.raw();
  /** Changes whenever the total may have. */
  readonly #contents: string;
  readonly #quoting = new Latest();
  #once = new Once();
  #releasing: Promise<unknown> = Promise.resolve();
  #gone = false;

  constructor(desk: Desk) {
    super(desk);
    // While the total is on its way, the parts that are settled must not look like too much.
    const due = (): Schemas['Money'] => this.total ?? { amount: sumOf(this.payment.parts.map(({ amount }) => amount)), currency: this.currency };
    this.payment = new Payment({ due, ways: () => WAYS, till: desk.till });
    this.member = new SaleMember(this);
    this.questions = new SaleQuestions(this);
    this.#contents = $derived(JSON.stringify([this.#newWaiver, this.lines, this.items.map(({ hold }) => [hold.id, hold.receipt]), this.#stale.length]));
    $effect(() => {
      if (this.#contents) void untrack(() => this.#quote());
    });
    onMount(() => {
      if (!saleItems().length) [wholeSale.terms, wholeSale.isOnlyOpened, wholeSale.lines, wholeSale.answers] = [undefined, false, [], {}];
      const kept = saleItem(desk.showtime.id);
      this.buyer = { ...(saleItems().findLast(({ buyer }) => hasDetails(buyer)) ?? this).buyer };
      if (kept) {
        [this.allowed, this.block] = [kept.overrides, kept.block];
        if (kept.isRenewal) this.renewal = kept.hold.id;
        this.#load(kept.hold, kept.reservation);
      } else if (!desk.subscription) {
        // Each hold has its own code, but the customer has named theirs for the whole sale.
        this.voucher = this.others.findLast(({ hold, reservation }) => hold.voucher && !reservation)?.hold.voucher ?? '';
      }
      if (saleItems().length) Object.assign(this.payment, wholeSale.payment);
      const clock = setInterval(() => this.#tick(), TICK_MS);
      openDesk.release = () => this.#release();
      return () => {
        clearInterval(clock);
        this.#gone = true;
        if (!this.busy) this.#leave();
      };
    });
    // This comes last, because the buyer of the other dates is only known once the sale is mounted.
    $effect(() => {
      if (!this.busy && !this.refused && this.#stale.length) void untrack(() => this.#reprice());
    });
  }

  /** The other dates in the sale. */
  get others(): SaleItem[] {
    return saleItems().filter(({ showtime }) => showtime.id !== this.desk.showtime.id);
  }
  get items(): SaleItem[] {
    return [...this.others, ...(this.held ? [this.#item(this.held)] : [])];
  }
  /** A subscription cannot be reserved or have free places, and neither can a sale that includes one. */
  get hasSubscription(): boolean {
    return this.items.some(({ hold }) => hold.package) || (!!this.desk.subscription && !this.ready);
  }
  /** The performance on the desk, or the date of the pass on it, to which people can be let in now. */
  get admitsTo(): string | undefined {
    const { showtime, isAtDoor } = this.desk;
    if (!this.hold) return undefined;
    if (!this.hold.package) return isAtDoor || isOnNow(showtime, now()) ? showtime.id : undefined;
    return this.hold.package.dates.findLast((date) => isOnNow(date, now()))?.showtime;
  }
  /** Whether all that is asked for is held, so that it can be paid for. */
  get ready(): boolean {
    return this.held ? !this.edited : !this.tickets && this.others.length > 0;
  }
  /** The server's total, once it is known. */
  get total(): Schemas['Money'] | undefined {
    if (this.#stale.length) return undefined;
    const [first, second] = this.ready ? this.items : [];
    if (!second && !this.#newWaiver && !this.lines.length) return first?.hold.total;
    return this.quote?.total;
  }
  get quote(): Schemas['PaymentOptions'] | undefined {
    return this.ready && this.#quoted?.contents === this.#contents ? this.#quoted.options : undefined;
  }
  get lines(): WantedLine[] {
    return linesWith(this.items);
  }
  setLines(lines: WantedLine[]): void {
    [wholeSale.lines, this.refused] = [lines, undefined];
    this.#itemsChanged();
  }
  get obstacle(): Obstacle | undefined {
    return this.isJoining && !getsRecord(this.buyer) ? 'member' : obstacleOf(this.lines, this.payment);
  }
  get isJoining(): boolean {
    return joinedIn(this.lines).length > 0;
  }
  /** Whether the customer can buy although the general sale has not begun. */
  get isPresale(): boolean {
    return this.member.isInPresale && needed(this.desk.showtime, 0, now()).includes('before_sale');
  }
  /** The holds whose prices are for another customer. One that is being edited gets the right ones from `find`. */
  get #stale(): SaleItem[] {
    return (this.hold ? this.items : this.others).filter((item) => this.member.isStale(item));
  }
  get terms(): Terms {
    return wholeSale.terms ?? agreedTerms(this.items);
  }
  setTerms(change: Partial<Terms>): void {
    wholeSale.terms = { ...this.terms, ...change };
  }
  /** The waiver to send. Without one, reservations keep theirs; an empty one removes them. */
  get waiver(): Schemas['Waiver'] | undefined {
    return this.#newWaiver && { ...this.#newWaiver, reason: this.waived ? this.terms.reason.trim() : '' };
  }
  get #newWaiver(): Sale['waived'] {
    const hadOne = this.items.some(({ reservation }) => reservation?.waiver);
    // The tick says that all fees are waived, so it must reach a performance that was added to a reservation.
    const lacksTerms = this.terms.waivesFees && this.items.some(({ reservation }) => !reservation?.waiver?.fees);
    if (this.hasSubscription || (!wholeSale.terms && !lacksTerms)) return undefined;
    return this.waived ?? (hadOne ? { free_places: 0, fees: false } : undefined);
  }
  get isAllReserved(): boolean {
    return this.items.length > 0 && this.items.every(({ reservation }) => reservation);
  }
  /** What is given away of a sale that is otherwise paid for. */
  get waived(): { free_places: number; fees: boolean } | undefined {
    const most = sumOf(this.items.map(({ hold }) => ticketsIn(hold)));
    const { freePlaces, waivesFees } = this.terms;
    const free = Math.max(0, Math.min(most, Math.floor(freePlaces ?? 0)));
    return most && !this.hasSubscription && (free || waivesFees) ? { free_places: free, fees: waivesFees } : undefined;
  }
  get #ownCurrency(): string {
    return this.desk.showtime.price_tiers[0]?.price?.currency ?? this.offers[0]?.types[0]?.total.currency ?? 'EUR';
  }
  get currency(): string {
    return this.others[0]?.hold.total.currency ?? this.#ownCurrency;
  }
  /** One order has one currency, so this date cannot be added to the sale. */
  get hasOtherCurrency(): boolean {
    return this.currency !== this.#ownCurrency;
  }
  /** Somebody has to be asked for the money later, or will own a season ticket. */
  get needsName(): boolean {
    return this.hasSubscription || this.isJoining || this.payment.way === 'free' || !!this.waived?.free_places || this.payment.tenders.some(({ method }) => method === 'invoice');
  }
  /** Whether starting again would lose more than numbers. What a reservation has stays with it. */
  get hasEntries(): boolean {
    const { buyer, payment, draft } = this;
    const reserved = this.items.flatMap(({ reservation }) => reservation ?? []);
    const isNew = (key: 'name' | 'note', text = '') => !!text.trim() && !reserved.some((one) => one[key] === text);
    const texts = [...Object.values(typedContact(buyer)), ...Object.values(wholeSale.answers), payment.reference, wholeSale.terms?.reason];
    return isNew('name', buyer.name) || isNew('note', draft?.note) || texts.some(Boolean) || [buyer.answers, payment.parts, this.lines].some(({ length }) => length);
  }
  changeBuyer(buyer: Caller): void {
    // One customer's credit must not pay for another.
    if (this.buyer.customer !== buyer.customer && this.payment.removeCredit()) this.hasLostCredit = true;
    this.buyer = buyer;
  }

  async swap({ offer, counts, seats }: Alternative): Promise<void> {
    if (this.busy) return;
    this.clearSeats();
    [this.typed, this.chosen] = [{ [offer.key]: counts }, seats.map((seat) => chosenAt(this.desk.house, seat))];
    await this.find();
  }

  /** Holds what is asked for. A hold that exists is changed in one step, so the seats that stay are never released. */
  async find(): Promise<void> {
    if (this.busy || this.hold || this.hasOtherCurrency) return;
    // Cancelling a reservation needs a confirmation, which the list of reservations asks for.
    if (!this.tickets) return this.held && !this.reservation ? this.remove(this.#item(this.held)) : undefined;
    [this.busy, this.refused, this.expired] = [true, undefined, undefined];
    const { held } = this;
    const who = this.member.bodyFor({ hold: this.desk.subscription ? undefined : held, reservation: this.reservation });
    try {
      await this.#releasing;
      const send = async (withSpaces: boolean) => {
        const body = { ...this.body(withSpaces), ...who };
        if (this.desk.subscription) return this.#holdSubscription(this.desk.subscription, body);
        return given(held
          ? client.PATCH('/api/v1/holds/{hold}', { params: { path: { hold: held.id } }, body })
          : client.POST('/api/v1/showtimes/{showtime}/holds', { params: { path: { showtime: this.desk.showtime.id } }, body }));
      };
      const wantsSpaces = this.offers.some((offer) => spacesFor(offer, this.counts(offer)));
      // If no wheelchair space suits, companions get ordinary seats, and the clerk is told before payment.
      const hold = await send(wantsSpaces).catch((error: unknown) => {
        if (wantsSpaces && problemOf(error).code === 'not-enough-places') return send(false);
        throw error;
      });
      // The time in the answer to a change may be that of an earlier attempt.
      if (!held) skew.learn(hold.now ?? new Date(now()).toISOString());
      if (!held && !this.others.length) setAttended(false);
      this.member.notePriced(hold, who);
      this.#take({ ...hold, token: hold.token ?? held?.token ?? null });
      this.saved = !!this.reservation;
    } catch (error) {
      const refused = (this.refused = problemOf(error));
      const override = lifting(refused);
      if (override && !this.allowed.includes(override)) this.learnt = [...this.learnt, override];
      if (refused.code === 'seats-taken') this.chosen = this.chosen.filter(({ id }) => !refused.seats?.some((seat) => seat.id === id));
    }
    this.busy = false;
    if (this.#gone) this.#leave();
  }

  /** Gives the same places the prices of the customer who is now on the desk. */
  async #reprice(): Promise<void> {
    [this.busy, this.refused] = [true, undefined];
    try {
      for (const item of this.#stale) {
        const { id, token } = item.hold;
        const body = { ...samePlaces(item.hold), overrides: item.overrides, ...this.member.bodyFor(item) };
        const hold = { ...(await given(client.PATCH('/api/v1/holds/{hold}', { params: { path: { hold: id } }, body }))), token };
        this.member.notePriced(hold, body);
        if (id === this.held?.id) this.#take((this.repriced = hold));
        else if (saleItem(item.showtime.id)?.hold.id === id) keepItem({ ...item, hold, reservation: item.reservation && { ...item.reservation, hold } });
      }
    } catch (error) {
      this.refused = problemOf(error);
    }
    this.#itemsChanged();
    this.busy = false;
    if (this.#gone) this.#leave();
  }

  /** The server cannot change a subscription's hold, so it is released and placed again. */
  async #holdSubscription(subscription: Subscription, body: Schemas['HoldBody']): Promise<Hold> {
    if (this.held) {
      await given(client.DELETE('/api/v1/holds/{hold}', { params: { path: { hold: this.held.id } } }));
      this.#forgetHold();
    }
    return withSeasonSeats(await given(client.POST('/api/v1/packages/{package}/holds', { ...pathOf(subscription.id), body })), subscription);
  }

  /** Keeps this date in the sale while the clerk opens another. Returns false if its tickets could not be held. */
  async keep(): Promise<boolean> {
    await this.find();
    if (this.busy || !this.ready) return false;
    if (this.held) keepItem(this.#item(this.held));
    wholeSale.isOnlyOpened = false;
    this.busy = true;
    await extendItems(this.items);
    this.busy = false;
    return true;
  }

  /** Holds what is asked for, so that the whole sale can be reserved. A complimentary sale becomes one of free places. */
  async prepareToReserve(): Promise<boolean> {
    if (this.hasSubscription || this.isJoining) return false;
    await this.find();
    await this.member.reading;
    if (!this.busy && this.#stale.length) await this.#reprice();
    if (this.#stale.length) return false;
    if (this.busy || !this.ready) return false;
    if (this.payment.way === 'free') {
      this.setTerms({ freePlaces: sumOf(this.items.map(({ hold }) => ticketsIn(hold))), waivesFees: true });
      this.payment.reset();
    } else if (!this.total) void this.#quote();
    return true;
  }

  /** Opens a reservation and those that were made with it, in place of the ones that were open. */
  async collect(reservation: Schemas['Reservation']): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    const together = await readTogether(reservation);
    this.busy = false;
    if (this.#gone) return this.#leave();
    const cameAlong = ({ hold }: SaleItem) => wholeSale.isOnlyOpened || this.reservation?.together?.includes(hold.id);
    for (const item of this.others) if (item.reservation && cameAlong(item)) this.remove(item);
    wholeSale.isOnlyOpened = !this.others.length;
    if (wholeSale.isOnlyOpened || reservation.waiver) wholeSale.terms = undefined;
    if (this.held && this.held.id !== reservation.hold.id) this.remove(this.#item(this.held));
    if (wholeSale.isOnlyOpened && !this.held) this.#resetPayment();
    this.changeBuyer(callerOf(reservation, reservation.language || language()));
    this.draft = undefined;
    this.#load(reservation.hold, reservation);
    for (const item of together) {
      // A sale has one hold for each performance.
      if (!this.items.some(({ showtime }) => showtime.id === item.showtime.id)) keepItem({ ...item, buyer: { ...this.buyer } });
    }
  }

  /** Starts a new sale with the seats that are kept for a subscriber, which `hold` asks the server for. */
  async renew(buyer: Caller, hold: () => Promise<Hold>): Promise<void> {
    const { subscription } = this.desk;
    if (this.busy || !subscription) return;
    this.startOver();
    [this.busy, this.buyer] = [true, buyer];
    try {
      await this.#releasing;
      const held = withSeasonSeats(await hold(), subscription);
      skew.learn(held.now ?? new Date(now()).toISOString());
      this.renewal = held.id;
      this.#load(held, undefined);
    } catch (error) {
      this.refused = problemOf(error);
    }
    this.busy = false;
    if (this.#gone) this.#leave();
  }

  async sell(beyondLimit = false): Promise<void> {
    const shown = this.#contents;
    // A customer who was picked a moment ago may turn out to be a member.
    await this.member.reading;
    const { items, payment } = this;
    if (!this.ready || this.busy || shown !== this.#contents) return;
    if (this.#stale.length) return this.#reprice();
    // The clerk has to see the total before it is taken.
    if (!this.total) return this.#quote();
    if (payment.missing || this.obstacle) return;
    [this.busy, this.refused] = [true, undefined];
    const { change } = payment;
    const beyond = beyondLimit || items.some(({ overrides }) => overrides.includes('group'));
    const waiver = payment.way === 'free' ? { free_places: 0, fees: false, reason: this.terms.reason.trim() } : this.waiver;
    const body = { holds: items.map(({ hold }) => hold.id), ...bodyOf(this.lines), customer: this.buyer.customer, payment: boxOfficePayment(payment), ...(beyond ? { beyond_limit: true } : {}), buyer: buyerOf(this.buyer), waiver, replaces_offer: this.replacesOffer, answers: this.questions.answers, let_in: this.letsIn ? this.admitsTo : undefined };
    try {
      await this.#sold({ order: await this.#once.send((headers) => given(client.POST('/api/v1/orders', { headers, body }))), change });
    } catch (error) {
      const own = items.find(({ hold }) => hold.token);
      const order = own && (await orderOf(own.hold));
      if (order) await this.#sold({ order });
      else {
        const problem = problemOf(error);
        if (problem.reason === 'tenders-differ' || problem.reason === 'not-free') await this.#readReservations();
        this.refused = problem;
      }
    }
    this.busy = false;
  }

  /** A colleague may have changed them since they were opened here. */
  async #readReservations(): Promise<void> {
    for (const { hold, showtime, buyer } of this.items.filter(({ reservation }) => reservation)) {
      const [item] = await readReserved(hold.id).catch(() => []);
      if (item && showtime.id === this.desk.showtime.id) this.#load(item.hold, item.reservation);
      else if (item) keepItem({ ...item, buyer });
    }
    this.#itemsChanged();
  }

  /** Takes a date out of the sale and lets go of its seats. A reservation stays as it is. */
  remove({ hold, showtime, reservation }: SaleItem): void {
    if (showtime.id === this.desk.showtime.id) this.#clearDate();
    else dropItem(showtime.id);
    this.refused = undefined;
    this.#itemsChanged();
    if (!this.items.length && !this.tickets) this.#resetPayment();
    // It takes its free places with it, so they must not be given a second time.
    if (reservation?.waiver) wholeSale.terms = undefined;
    if (reservation) return;
    const request = client.DELETE('/api/v1/holds/{hold}', { params: { path: { hold: hold.id } } });
    this.#releasing = Promise.all([this.#releasing, given(request).catch((error: unknown) => (this.refused = problemOf(error)))]);
  }

  /** Lets go of all dates, ready for the next customer. */
  startOver(): void {
    const { items, others } = this;
    for (const { showtime } of others) dropItem(showtime.id);
    this.#clearDate();
    for (const item of items) this.remove(item);
    this.finish();
  }

  async #release(): Promise<void> {
    // An order that is under way still needs its holds.
    if (this.#gone || this.busy) return;
    this.startOver();
    await this.#releasing;
  }

  /** The holds have become an order or reservations, so there is nothing to release. */
  finish(): void {
    for (const { showtime } of this.others) dropItem(showtime.id);
    this.#clearDate();
    this.refused = this.expired = this.draft = undefined;
    [this.lostNote, this.buyer] = ['', nobody()];
    [wholeSale.terms, wholeSale.isOnlyOpened, wholeSale.lines, wholeSale.answers] = [undefined, false, [], {}];
    this.#itemsChanged();
    this.#resetPayment();
  }

  /** Selling early or late stays allowed, but each group is a new decision. */
  #clearDate(): void {
    this.#forgetHold();
    [this.typed, this.chosen, this.voucher, this.block] = [{}, [], '', undefined];
    this.allowed = this.allowed.filter((one) => one !== 'group');
    this.learnt = this.learnt.filter((one) => one !== 'group');
  }

  #forgetHold(): void {
    dropItem(this.desk.showtime.id);
    [this.held, this.reservation, this.reusable, this.saved] = [undefined, undefined, [], false];
  }

  #leave(): void {
    // A reservation that was only looked at loses nothing, and must not end up in the next customer's sale.
    const staysInSale = this.others.some(({ showtime }) => location.pathname === `/admin/desk/${showtime.id}`);
    if (wholeSale.isOnlyOpened && this.isAllReserved && !staysInSale) for (const { showtime } of this.items) dropItem(showtime.id);
    else if (this.held && (!this.reservation || saleItems().length)) keepItem(this.#item(this.held));
    keepBuyer({ ...this.buyer });
    wholeSale.payment = this.payment.entered;
  }

  #item(hold: Hold): SaleItem {
    const { showtime, title, zone } = this.desk;
    return { hold, showtime, title, zone, reservation: this.reservation, isRenewal: hold.id === this.renewal, overrides: this.ticked, block: this.block, buyer: { ...this.buyer } };
  }

  /** Puts a hold that was made earlier on the desk. */
  #load(hold: Hold, reservation: Schemas['Reservation'] | undefined): void {
    [this.typed, this.chosen, this.voucher, this.reservation] = [typedOf(this.offers, hold), [], hold.voucher ?? '', reservation];
    [this.saved, this.refused] = [false, undefined];
    this.#take(hold);
  }

  #take(hold: Hold): void {
    [this.held, this.edited] = [hold, false];
    this.reusable = this.heldSeats;
    const had = this.reservation?.waiver;
    const waiver = had && { ...had, free_places: Math.min(had.free_places ?? 0, ticketsIn(hold)) };
    if (this.reservation) this.reservation = { ...this.reservation, hold, waiver };
    if (saleItem(this.desk.showtime.id)) keepItem(this.#item(hold));
    this.#itemsChanged();
  }

  #itemsChanged(): void {
    [this.left, this.#once] = [timeLeft(this.items), new Once()];
  }

  /** Only for the next customer: a card may have been charged already when the sale changes. */
  #resetPayment(): void {
    this.payment.reset();
    this.hasLostCredit = false;
  }

  async #quote(): Promise<void> {
    const [contents, holds] = [this.#contents, this.items.map(({ hold }) => hold.id)];
    const { waiver, lines } = this;
    if ((holds.length < (lines.length ? 1 : 2) && !waiver) || this.#stale.length) return this.#quoting.cancel();
    await this.#quoting.run({
      read: () => given(client.POST('/api/v1/payment-options', { body: { holds, ...bodyOf(lines), ...(waiver ? { waiver } : {}) } })),
      onvalue: (options) => (this.#quoted = { contents, options }),
      onproblem: (problem) => (this.refused = problem),
    });
  }

  async #sold(sold: Sold): Promise<void> {
    const { isRenewal } = this;
    this.busy = true;
    updateRecord(sold.order.customer, this.buyer);
    const note = [...new Set(this.items.map((item) => item.reservation?.note))].filter(Boolean).join('\n');
    // An order cannot be placed with a note. The sale stands even if adding it fails.
    const params = { path: { order: sold.order.id } };
    const problem = note ? await given(client.PATCH('/api/v1/orders/{order}', { params, body: { note } })).then(() => undefined, problemOf) : undefined;
    this.finish();
    [this.busy, this.lostNote] = [false, problem ? note : ''];
    this.desk.onsold({ ...sold, isRenewal });
  }

  async #tick(): Promise<void> {
    this.left = timeLeft(this.items);
    if (!this.busy) extendIfAttended(this.items);
    // A reservation may have been extended elsewhere: the server decides when it is sold.
    const lapsed = this.items.find((item) => timeLeft([item]) === 0);
    if (!lapsed || this.busy) return;
    this.busy = true;
    const order = await orderOf(lapsed.hold);
    this.busy = false;
    if (order) return this.#sold({ order });
    if (lapsed.showtime.id === this.desk.showtime.id) {
      // The customer has been told these seats, and the names on the tickets belong to them.
      if (this.hold) this.chosen = this.heldSeats;
      this.#forgetHold();
      this.refused = { code: 'hold-expired', status: 410 };
    } else {
      dropItem(lapsed.showtime.id);
      [this.expired, this.refused] = [lapsed, undefined];
    }
    this.#itemsChanged();
  }
}
