//! Choosing and holding tickets for one date: the live house, what is selected, and the hold. Deliberately not here: how it looks.
import { client, drawn, given, type Schemas, socketNode } from '../api/client';
import { Skew } from '../api/clock';
import { holdToken } from '../api/kept';
import { type Problem, problemOf } from '../api/problem';
import { say } from '../i18n/words.svelte';
import { Feed, type Socket, type Status } from '../live/feed';
import { withProof } from '../pages/queue/proof';
import { areTogether, bestSeats } from '../seats/best';
import { areaLine, isSame, type Line, linesOf, places, seatLine, wanted } from '../seats/cart';
import { type Area, BLOCKED, COMPANION, FREE, HELD, House, type Shows, type TicketType, WHEELCHAIR } from '../seats/house';
import { readSeats } from '../seats/read';
import { tiersOf } from '../seats/tiers';
import { inWords } from '../show/rows';
import { type Basket, basketOf, keepBasket } from './kept';
import { leaveFor } from './nodes';
import { word } from './words';

type Held = { hold: Schemas['Hold']; token: string; lines: Line[] };
export type Watcher = {
  /** Anything but a seat's state has changed. */
  changed(): void;
  /** A seat looks different. */
  touched(seat: number): void;
  /** The showtime is gone. */
  gone(): void;
};

/** Counts follow the map at most so often. */
const COUNT_EVERY_MS = 300;

/** A refusal that settles a request. After any other failure, it may or may not have happened. */
const isFinal = ({ status }: Problem): boolean => status >= 400 && status < 500;
const seatsIn = (lines: Line[]): Set<number> => new Set(lines.flatMap((line) => line.seat ?? []));
const about = ({ id }: { id: string }, token: string) => ({ params: { path: { hold: id } }, headers: holdToken(token) });

export class Choice {
  lines: Line[] = [];
  /** The seats among `lines`. */
  mine = new Set<number>();
  held: Held | undefined;
  status: Status = 'connecting';
  busy = false;
  refusal: Problem | undefined;
  /** What happened without the visitor's doing. */
  notice = '';
  /** The page of the order that the hold has become. */
  order = '';
  /** What came of the last thing they did. */
  said = '';
  quantity: number;
  /** The prices that are shown; all if empty. */
  tiers = new Set<number>();
  wheelchair = false;
  readonly most: number;

  /** The states as the cluster tells them. In the house, seats that the visitor holds are free. */
  private readonly told: Uint8Array;
  private own = new Set<number>();
  private unanswered: Basket['unanswered'];
  private readonly skew = new Skew();
  private readonly feed: Feed;
  private counting: ReturnType<typeof setTimeout> | undefined;
  private looking = false;

  private constructor(readonly showtime: Schemas['Showtime'], readonly house: House, private readonly watcher: Watcher) {
    this.most = Math.min(showtime.max_places_per_order ?? 10, showtime.max_places_per_buyer ?? Infinity);
    this.quantity = Math.min(2, this.most);
    this.told = house.states.slice();
    this.feed = new Feed(showtime.id, {
      open: (failures) => new WebSocket(`${socketNode(failures)}/api/v1/live`, ['usher.live.v1+binary']) as unknown as Socket,
      snapshot: (index) => readSeats(showtime.id, house, index),
      onSnapshot: ({ states }) => {
        this.told.set(states.subarray(0, house.count));
        house.known = true;
        this.settle(this.told.keys());
        this.recount();
      },
      onFrame: ({ seats, areas }) => {
        for (const packed of seats) this.told[packed >>> 2] = packed & 3;
        for (let k = 0; k < areas.length; k += 2) house.areaFree[areas[k] as number] = areas[k + 1] as number;
        this.settle(Array.from(seats, (packed) => packed >>> 2));
        this.counting ??= setTimeout(() => this.recount(), COUNT_EVERY_MS);
      },
      onStatus: (status) => {
        this.status = status;
        watcher.changed();
      },
      onGone: () => watcher.gone(),
    });
  }

  /** Reads a date, its plan and the basket that was kept for it. */
  static async read(id: string, watcher: Watcher): Promise<Choice> {
    const showtime = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime: id } } }));
    const geometry = await given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan: showtime.plan ?? '' } } }));
    const choice = new Choice(showtime, new House(geometry, tiersOf(showtime), showtime), watcher);
    await choice.restore();
    return choice;
  }

  start(): void {
    this.feed.start();
  }

  stop(): void {
    this.feed.stop();
    clearTimeout(this.counting);
  }

  readonly shows: Shows = (tier, attributes, counts = false) =>
    (!this.tiers.size || this.tiers.has(tier)) && (!this.wheelchair || (attributes & (counts ? WHEELCHAIR : WHEELCHAIR | COMPANION)) !== 0);

  /** Whether exactly what is selected is held. */
  get isHeld(): boolean {
    return !!this.held && isSame(this.lines, this.held.lines);
  }

  /** Milliseconds until the hold ends. */
  get left(): number {
    return this.held ? this.skew.until(this.held.hold.expires_at) : 0;
  }

  get isSoldOut(): boolean {
    const { house } = this;
    return house.known && !this.held && !this.lines.length && !house.areas.some((area) => this.freeIn(area)) && !house.states.some((_, seat) => house.isFree(seat));
  }

  /** Including what the visitor holds there. */
  freeIn(area: Area): number {
    return (this.house.areaFree[area.index] ?? 0) + places(this.held?.lines.filter((line) => line.area === area.index) ?? []);
  }

  recount(): void {
    clearTimeout(this.counting);
    this.counting = undefined;
    this.house.recount(this.shows);
    this.watcher.changed();
  }

  /** Brings seats of the house up to date, and drops those from the selection that somebody else has taken. */
  private settle(seats: Iterable<number>): void {
    const { house } = this;
    if (!house.known) return;
    for (const seat of seats) {
      const told = this.told[seat] as number;
      // Where every ticket type is hidden, nothing is sold without a voucher.
      const state = told === FREE && house.tiers[house.tier[seat] as number]?.types.length === 0 ? BLOCKED : told === HELD && this.own.has(seat) ? FREE : told;
      if (house.states[seat] === state) continue;
      house.states[seat] = state;
      this.watcher.touched(seat);
    }
    if (this.busy) return;
    // The hold was paid for, or released somewhere else.
    if ([...this.own].some((seat) => this.told[seat] !== HELD)) void this.look();
    // After a lost answer the seats may be the visitor's own: the next try tells.
    if (!this.unanswered) this.lose([...this.mine].filter((seat) => !house.isFree(seat) && !this.own.has(seat)));
  }

  private lose(seats: number[]): void {
    if (!seats.length) return;
    this.notice = `${say('lost.title', { n: seats.length })}: ${inWords(seats.map((seat) => this.house.labels[seat] as string)).join('; ')}`;
    this.select(this.lines.filter((line) => !seats.includes(line.seat ?? -1)));
  }

  private select(lines: Line[]): void {
    const before = this.mine;
    [this.lines, this.mine] = [lines, seatsIn(lines)];
    for (const seat of [...before, ...this.mine]) this.watcher.touched(seat);
    this.keep();
    this.watcher.changed();
  }

  private keep(): void {
    const { places: seats, areas } = wanted(this.house, this.lines);
    const hold = this.held && { id: this.held.hold.id, token: this.held.token, until: Date.now() + this.left };
    keepBasket(this.showtime.id, { chosen: { places: seats.map((seat) => (typeof seat === 'string' ? { id: seat } : seat)), areas }, hold, unanswered: this.unanswered });
  }

  private setHold(hold?: Schemas['Hold'], token = ''): void {
    this.skew.learn(hold?.now ?? undefined);
    this.held = hold && { hold, token, lines: linesOf(this.house, hold) };
    this.own = seatsIn(this.held?.lines ?? []);
    this.keep();
  }

  /** Takes over the basket that is kept, which another tab may have changed, and asks how its hold stands. */
  private async restore(): Promise<void> {
    const { id } = this.showtime;
    const kept = basketOf(id).hold;
    const hold = kept && (await given(client.GET('/api/v1/holds/{hold}', about(kept, kept.token))).catch((error: unknown) => {
      // Unknown to the cluster by now.
      if (![401, 404].includes(problemOf(error).status)) throw error;
    }));
    // Read again: the visitor may have gone on meanwhile.
    const { chosen, unanswered, hold: still } = basketOf(id);
    if (still?.id !== kept?.id) return;
    const active = hold?.state === 'active' ? hold : undefined;
    const isOver = kept && !active;
    if (isOver) [this.order, this.notice, this.said] = hold?.order ? [`/o/${hold.order}#${kept.token}`, '', ''] : ['', say('expired'), ''];
    this.unanswered = unanswered;
    this.setHold(active, kept?.token);
    this.select(isOver ? [] : linesOf(this.house, chosen));
    this.settle(this.told.keys());
  }

  /** The same in the background. If no node answers, everything stays as it is. */
  async look(): Promise<void> {
    if (this.looking || this.busy) return;
    this.looking = true;
    await this.restore().catch(() => undefined);
    this.looking = false;
  }

  /** A change by the visitor. */
  choose(lines: Line[], said = ''): void {
    if (this.busy) return;
    const tooMany = places(lines) > this.most && places(lines) > places(this.lines);
    [this.refusal, this.notice, this.said] = [undefined, tooMany ? say('max.reached', { n: this.most }) : '', said];
    this.select(tooMany ? this.lines : lines);
  }

  toggle(seat: number): void {
    const line = seatLine(this.house, seat);
    if (this.mine.has(seat)) this.choose(this.lines.filter((one) => one.seat !== seat));
    else if (line && this.house.isFree(seat)) this.choose([...this.lines, line]);
  }

  setArea(area: number, type: TicketType, quantity: number): void {
    const line = areaLine(this.house, area, quantity, type);
    if (line) this.choose([...this.lines.filter((one) => one.key !== line.key), ...(quantity > 0 ? [line] : [])]);
  }

  /** Selects these seats instead of the others; tickets for areas stay. */
  chooseSeats(seats: number[], said = ''): void {
    this.choose([...seats.flatMap((seat) => seatLine(this.house, seat) ?? []), ...this.lines.filter((line) => line.area !== undefined)], said);
  }

  /** Selects the best seats of the prices that are shown, and returns them. */
  chooseBest(): number[] {
    const { house, quantity } = this;
    const seats = bestSeats(house, { quantity, chairs: this.wheelchair ? 1 : 0, tiers: this.tiers });
    const names = inWords(seats.map((seat) => house.labels[seat] as string)).join('; ');
    if (seats.length) this.chooseSeats(seats, areTogether(house, seats) ? names : `${say('apart', { n: quantity })} ${names}`);
    else this.refusal = { code: 'not-enough-places', status: 409 };
    this.watcher.changed();
    return seats;
  }

  /** One request at a time; what goes wrong is shown. */
  private async work(what: () => Promise<void>): Promise<void> {
    if (this.busy) return;
    [this.busy, this.refusal, this.notice, this.said] = [true, undefined, '', ''];
    this.watcher.changed();
    await what().catch((error: unknown) => (this.refusal = problemOf(error)));
    this.busy = false;
    this.settle(this.told.keys());
    this.recount();
  }

  private async giveBack(): Promise<void> {
    if (!this.held) return;
    try {
      const { state } = await given(client.DELETE('/api/v1/holds/{hold}', about(this.held.hold, this.held.token)));
      // Ahead of the feed, so that they do not look like somebody else's for a moment.
      if (state === 'released') for (const seat of this.own) this.told[seat] = FREE;
    } catch (error) {
      // Unless the hold has ended anyway, it still stands and must not be forgotten.
      if (![401, 404, 409, 410].includes(problemOf(error).status)) throw error;
    }
    this.setHold();
  }

  /** Holds what is selected, instead of what was held. */
  readonly hold = (): Promise<void> => this.work(async () => {
    await this.giveBack();
    const body = wanted(this.house, this.lines);
    const text = JSON.stringify(body);
    const { key } = (this.unanswered = this.unanswered?.body === text ? this.unanswered : { body: text, key: drawn() });
    this.keep();
    const ask = (proof = {}) => given(client.POST('/api/v1/showtimes/{showtime}/holds', { params: { path: { showtime: this.showtime.id } }, headers: { 'Idempotency-Key': key, ...proof }, body }));
    try {
      const made = await ask().catch((error: unknown) => {
        if (problemOf(error).code !== 'proof-required') throw error;
        this.said = say('proof.working');
        this.watcher.changed();
        return withProof(error, ask);
      });
      this.unanswered = undefined;
      this.setHold(made, made.token ?? '');
      this.said = word('basket.in');
    } catch (error) {
      const problem = problemOf(error);
      this.said = '';
      if (isFinal(problem)) this.unanswered = undefined;
      this.keep();
      if (problem.code !== 'seats-taken' || !problem.seats?.length) throw error;
      return this.lose(problem.seats.map(({ id }) => this.house.ids.indexOf(id)));
    }
    // An answer that was repeated has the time of the first.
    await this.restore().catch(() => undefined);
  });

  readonly release = (): Promise<void> => this.work(async () => {
    await this.giveBack();
    this.select([]);
  });

  readonly extend = (): Promise<void> => this.work(async () => {
    if (this.held) this.setHold(await given(client.POST('/api/v1/holds/{hold}/extend', about(this.held.hold, this.held.token))), this.held.token);
  });

  /** Hands the hold over to Usher's checkout. Reading it first finds a node that is up. */
  readonly checkOut = (): Promise<void> => this.work(async () => {
    await this.restore();
    if (this.held) leaveFor(`/c/${this.held.hold.id}#${this.held.token}`);
  });
}
