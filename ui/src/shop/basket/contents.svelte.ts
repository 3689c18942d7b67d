//! What the basket page shows and changes: each hold with its performance, as the cluster last confirmed it.
import type { Schemas } from '$lib/api/client';
import { Skew } from '$lib/api/clock';
import { allKept, holdToken, isOffer, ofHold, queueTicket } from '$lib/api/kept';
import { Once } from '$lib/api/idempotency';
import { type Problem, problemOf } from '$lib/api/problem';
import { device } from '$lib/api/storage';
import { dayShort, lastDay, time } from '$lib/i18n/format';
import { alike, lacking } from '$domain/seat-map/alike';
import { readShow, type Show } from '$shop/showtimes/show';
import type { HeldSeason } from '$shop/subscriptions/basket-parts';
import {
  type BasketItem,
  changeHold,
  dropItem,
  extendHold,
  type Hold,
  holdRenewal,
  isWorthShowing,
  loadHold,
  releaseHold,
  requestHold,
  saveItem,
} from './store.svelte';
import { extrasOf, type HeldTicket, requestFor, ticketsOf } from '$domain/basket/tickets';
import { gainsTime, holdTimeMs, isWorthRenewing, type TimedHold } from '$domain/basket/hold-deadlines';
import { sellerOf } from './wanted-lines.svelte';

type Extras = Schemas['WantedExtra'][];

/** The hold for which the others last got fresh time. */
const RENEWED_FOR = 'usher.renewed';

/** One performance in the basket, or a subscription, whose `show` is its first date. */
export class Line {
  item: BasketItem;
  hold: Hold;
  show: Show;
  /** Why the last change was refused. */
  problem: Problem | undefined = $state.raw();
  /** The ticket that was removed last, for Undo. */
  removedTicket: HeldTicket | undefined = $state.raw();
  /** The extras that were cut down with that ticket, as they were before. */
  removedExtras: Schemas['OrderLine'][] = [];
  /** Whether the buyer removed the whole performance, which Undo can bring back. */
  isRemoved = $state(false);
  /** The names of the extras that could not be held again with the seats. */
  lostExtras: string[] = $state.raw([]);
  /** An attempt to hold the seats again that got no answer must not compete with its repeat. */
  readonly once = new Once();

  constructor(
    item: BasketItem,
    hold: Hold,
    show: Show,
    private readonly seasonOf?: (hold: Hold) => HeldSeason,
  ) {
    this.item = $state.raw(item);
    this.hold = $state.raw(hold);
    this.show = $state.raw(show);
  }

  get season(): HeldSeason | undefined {
    return this.seasonOf?.(this.hold);
  }
  get title(): string {
    return this.season?.offer.name ?? this.show.event.title;
  }
  get tickets(): HeldTicket[] {
    return ticketsOf(this.hold);
  }
  get holdTimeMs(): number {
    return holdTimeMs(this.show.showtime.hold_ttl_seconds);
  }
  get isActive(): boolean {
    return this.hold.state === 'active';
  }
  /** Whether the seats were released without the buyer removing them. */
  get hasLapsed(): boolean {
    return !this.isActive && !this.isRemoved;
  }
  get isOffer(): boolean {
    return isOffer(this.hold.id);
  }
  get when(): string {
    if (this.season) return this.season.dates;
    const { startsAt, zone } = this.item;
    return `${dayShort(startsAt, zone)}, ${time(startsAt, zone)}${lastDay(this.show.showtime)}`;
  }
  get seller(): string {
    return sellerOf(this.show.event.organization, this.hold.total.currency);
  }
  /** The performance, or each date of the subscription. */
  get showtimes(): string[] {
    return this.hold.package?.dates.map(({ showtime }) => showtime) ?? [this.hold.showtime];
  }
}

const isSameExtra = (a: Schemas['OrderLine'], b: Schemas['OrderLine']) =>
  a.extra === b.extra && a.variant === b.variant;

export const describe = ({ showtime, event }: Show, season?: HeldSeason) => ({
  showtime: season?.offer.id ?? showtime.id,
  title: season?.offer.name ?? event.title,
  startsAt: showtime.starts_at,
  zone: showtime.zone ?? 'UTC',
  organization: event.organization,
  holdTimeMs: holdTimeMs(showtime.hold_ttl_seconds),
});

export class BasketContents {
  lines: Line[] = $state.raw([]);
  /** Whether the checkout has found no way to pay online. */
  isUnpayable = $state(false);
  isLoaded = $state(false);
  problem: Problem | undefined = $state.raw();
  /** Whether the URL names a hold that the cluster does not know, or has a wrong token for it. */
  hasDeadLink = $state(false);
  /** Set once a hold turns out to have been ordered, in another tab or by a request whose answer was lost. */
  ordered: BasketItem | undefined = $state.raw();
  /** More exact than the shared clock, which knows only whole seconds. */
  readonly clock = new Skew();
  private changes = $state(0);
  private queue: Promise<unknown> = Promise.resolve();

  /** `linked` are the holds that the page's URL names. They are shown however long ago they expired. */
  constructor(private readonly linked: string[]) {}

  get isChanging(): boolean {
    return this.changes > 0;
  }

  /** Runs requests one after another, because each starts from the hold that the one before it left. */
  private enqueue<T>(task: () => Promise<T>): Promise<T> {
    const result = this.queue.then(task);
    this.queue = result.catch(() => undefined);
    return result;
  }

  readonly load = (): Promise<void> => this.enqueue(() => this.read());

  private async read(): Promise<void> {
    try {
      const linked = this.linked.map(ofHold);
      if (linked.length && linked.every((item) => item?.order)) return void (this.ordered = linked[0]);
      const items = allKept().filter((item) => !item.order);
      const loaded = await Promise.all(items.map((item) => this.readLine(item)));
      const holds = [...this.lines.map((line) => line.item), ...items].map((item) => item.hold);
      this.ordered = holds.map(ofHold).find((item) => item?.order);

      const released = this.lines.filter((line) => line.hold.state === 'released' && !loaded.includes(line));
      const lines = [...loaded.filter((line) => !!line), ...released];
      const isReplaced = (line: Line) =>
        !line.isActive && lines.some((other) => other.isActive && other.item.showtime === line.item.showtime);
      for (const line of lines.filter(isReplaced)) dropItem(line.item);
      this.lines = lines
        .filter((line) => !isReplaced(line))
        .sort((a, b) => Date.parse(a.item.startsAt) - Date.parse(b.item.startsAt) || (a.hold.id < b.hold.id ? -1 : 1));
      [this.problem, this.isLoaded] = [undefined, true];
    } catch (error) {
      this.problem = problemOf(error);
    }
  }

  private async readLine(item: BasketItem): Promise<Line | undefined> {
    const hold = await loadHold(item);
    if (!hold && this.linked.includes(item.hold)) this.hasDeadLink = true;
    if (!hold || hold.order) return undefined;
    this.clock.learn(hold.now ?? undefined);
    const known = this.lines.find((line) => line.hold.id === hold.id);
    if (known) {
      known.hold = hold;
      return known;
    }
    if (!isWorthShowing(Date.parse(hold.expires_at)) && !this.linked.includes(hold.id)) return void dropItem(item);
    const subscription = hold.package?.id;
    const [show, seasonOf] = await Promise.all([
      readShow(hold.showtime, { id: hold.id, token: item.token }),
      subscription
        ? import('$shop/subscriptions/basket-parts').then(({ loadHeld }) =>
            loadHeld(subscription, { id: hold.id, token: item.token }),
          )
        : undefined,
    ]);
    const described = { ...item, ...describe(show, seasonOf?.(hold)) };
    saveItem(described, hold);
    return new Line(described, hold, show, seasonOf);
  }

  /** Makes a change and says whether it worked. A refusal is shown on the line. */
  private async change(line: Line, work: () => Promise<void>): Promise<boolean> {
    this.changes += 1;
    await this.enqueue(async () => {
      line.problem = undefined;
      try {
        await work();
      } catch (error) {
        const wasActive = line.isActive;
        line.problem = problemOf(error);
        // The hold may have ended, or changed although no answer came.
        if (wasActive) await this.read();
        if (wasActive && !line.isActive) line.problem = undefined;
      }
    });
    this.changes -= 1;
    return !line.problem;
  }

  private async replaceTickets(line: Line, tickets: HeldTicket[]): Promise<void> {
    line.hold = await changeHold(line.item, requestFor(tickets));
  }

  setType(line: Line, key: string, type: string): Promise<boolean> {
    const withType = (ticket: HeldTicket) => (ticket.key === key ? { ...ticket, ticket_type: type } : ticket);
    return this.change(line, () => this.replaceTickets(line, line.tickets.map(withType)));
  }

  removeTicket(line: Line, key: string): Promise<boolean> {
    return this.change(line, async () => {
      const [removed, rest] = [line.tickets.find((t) => t.key === key), line.tickets.filter((t) => t.key !== key)];
      if (!removed) return;
      if (!rest.length) return this.release(line);
      const { extras = [] } = line.hold;
      await this.replaceTickets(line, rest);
      line.removedTicket = removed;
      line.removedExtras = extras.filter(
        (one) => !line.hold.extras?.some((kept) => isSameExtra(one, kept) && kept.quantity === one.quantity),
      );
    });
  }

  restoreTicket(line: Line): Promise<boolean> {
    return this.change(line, async () => {
      if (!line.removedTicket) return;
      await this.replaceTickets(line, [...line.tickets, line.removedTicket]);
      line.removedTicket = undefined;
      await this.holdExtrasAgain(line, line.removedExtras);
    });
  }

  removeCode(line: Line): Promise<boolean> {
    return this.change(line, async () => {
      line.hold = await changeHold(line.item, { ...requestFor(line.tickets), voucher: '' });
    });
  }

  changeExtras(line: Line, change: (held: Extras) => Extras): Promise<Problem | undefined> {
    return this.changeBesideTickets(line, () => ({ extras: change(extrasOf(line.hold.extras)) }));
  }

  /** An empty `scheme` takes the membership's benefits away. */
  setJoining(line: Line, scheme: string): Promise<Problem | undefined> {
    return this.changeBesideTickets(line, () => ({ joining: scheme }));
  }

  /** Gives a hold the benefits of another of the people who share the buyer's address. */
  async setCustomer(line: Line, customer: string): Promise<Problem | undefined> {
    const refusal = await this.changeBesideTickets(line, () => ({ customer }));
    if (!refusal) saveItem((line.item = { ...line.item, customer }), line.hold);
    return refusal;
  }

  /** Returns a refusal instead of showing it on the line, because what it is about is elsewhere on the page. */
  private async changeBesideTickets(line: Line, more: () => Schemas['HoldBody']): Promise<Problem | undefined> {
    let refusal: Problem | undefined;
    await this.change(line, async () => {
      refusal = await this.holdWith(line, more());
      if (refusal) await this.read();
    });
    return refusal;
  }

  private async holdWith(line: Line, more: Schemas['HoldBody']): Promise<Problem | undefined> {
    try {
      line.hold = await changeHold(line.item, { ...requestFor(line.tickets), ...more });
      return undefined;
    } catch (error) {
      return problemOf(error);
    }
  }

  /** Asks for one at a time, so that an extra that has sold out costs neither the seats nor the other extras. */
  private async holdExtrasAgain(line: Line, before: Schemas['OrderLine'][]): Promise<void> {
    line.lostExtras = [];
    for (const extra of before) {
      const others = line.hold.extras?.filter((one) => !isSameExtra(one, extra)) ?? [];
      if (await this.holdWith(line, { extras: extrasOf([...others, extra]) }))
        line.lostExtras = [...line.lostExtras, extra.name];
    }
  }

  remove(line: Line): Promise<boolean> {
    return this.change(line, () => this.release(line));
  }

  private async release(line: Line): Promise<void> {
    await releaseHold(line.item);
    if (ofHold(line.hold.id)?.order) return this.read();
    line.hold = { ...line.hold, state: 'released' };
    [line.isRemoved, line.removedTicket] = [true, undefined];
  }

  /** Takes a line whose hold has ended off the page. */
  dismiss(line: Line): void {
    dropItem(line.item);
    this.lines = this.lines.filter((other) => other !== line);
  }

  /** Holds the line's places again after they were released, or with `similar` the best ones like them. */
  holdAgain(line: Line, similar = false): Promise<boolean> {
    return this.change(line, async () => {
      if (line.isActive) return;
      const [{ showtime, renewal }, { voucher, joining, extras = [] }, { season }] = [line.item, line.hold, line];
      const same = season?.places ?? requestFor(line.tickets);
      const best = similar ? alike(season?.seats ?? line.hold.places) : undefined;
      const body = {
        ...(best ? { best_available: best, areas: same.areas } : same),
        ...(voucher ? { voucher } : {}),
        ...(joining ? { joining } : {}),
      };
      try {
        const hold = await (renewal
          ? holdRenewal(renewal)
          : line.once.send((key) => placeHold(showtime, body as Schemas['HoldBody'], key), body));
        dropItem(line.item);
        line.item = { ...describe(line.show, season), hold: hold.id, token: hold.token ?? '', renewal };
        saveItem(line.item, hold);
        [line.hold, line.isRemoved, line.removedTicket] = [hold, false, undefined];
        await this.holdExtrasAgain(line, extras);
      } catch (error) {
        line.problem = lacking(problemOf(error), best);
      }
    });
  }

  /** Takes up the waitlist offer that holds the line's places again, now that its order has ended. */
  resumeOffer(line: Line, token: string): Promise<boolean> {
    return this.change(line, async () => {
      const { extras = [], joining } = line.hold;
      line.item = { ...line.item, token };
      line.hold = (await loadHold(line.item)) ?? line.hold;
      if (joining) await this.holdWith(line, { joining });
      await this.holdExtrasAgain(line, extras);
    });
  }

  get timed(): TimedHold[] {
    return this.lines
      .filter((line) => line.isActive)
      .map(({ hold, holdTimeMs, seller, title }) => ({
        title: this.lines.some((other) => other.seller !== seller) ? title : '',
        expiresAt: hold.expires_at,
        holdTimeMs,
        canExtend: !!hold.extensions_left,
        hasSeats: !!hold.places.length,
      }));
  }

  /** Gives the earlier shows fresh time, once for each show that is added. */
  async renew(): Promise<void> {
    // Ids sort by time.
    const [newest, ...earlier] = this.lines
      .filter((line) => line.isActive)
      .sort((a, b) => (a.hold.id < b.hold.id ? 1 : -1));
    if (!newest || !earlier.length || (device.get(RENEWED_FOR) ?? '') >= newest.hold.id) return;
    device.set(RENEWED_FOR, newest.hold.id);
    const left = ({ hold }: Line) => this.clock.until(hold.expires_at);
    await this.extend(earlier.filter((line) => isWorthRenewing(left(line), line.holdTimeMs, left(newest))));
  }

  /** Extends those of the lines that gain by it. The timer explains a refusal, so no line shows it. */
  async extend(lines = this.lines): Promise<Problem | undefined> {
    let refusal: Problem | undefined;
    const extendOne = (line: Line) =>
      this.change(line, async () => {
        const { extensions_left, expires_at } = line.hold;
        if (!line.isActive || !extensions_left || !gainsTime(this.clock.until(expires_at), line.holdTimeMs)) return;
        try {
          line.hold = await extendHold(line.item);
        } catch (error) {
          refusal ??= problemOf(error);
          await this.read();
        }
      });
    await Promise.all(lines.filter((line) => line.isActive).map(extendOne));
    return refusal;
  }
}

function placeHold(showtime: string, body: Schemas['HoldBody'], key: Record<string, string>): Promise<Hold> {
  const ask = (proof = {}) => requestHold(showtime, body, { ...key, ...queueTicket(showtime), ...proof });
  return ask().catch(async (error: unknown) => {
    if (problemOf(error).code !== 'proof-required') throw error;
    return (await import('$domain/queue/proof')).withProof(error, ask);
  });
}

export const tokensOf = (lines: Line[]) => holdToken(lines.map((line) => line.item.token).join(','));
