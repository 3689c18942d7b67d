//! Choosing and holding tickets for one date: the live house, what is selected, and the hold. Deliberately not here: how it looks.
import { client, drawn, given, type Schemas, socketNode } from '$lib/api/client';
import { type Problem, problemOf } from '$lib/api/problem';
import { peopleIn } from '$domain/basket/tickets';
import { language, say } from '$lib/i18n/words.svelte';
import { Feed, type Socket, type Status } from '$domain/live-seats/feed';
import { withProof } from '$domain/queue/proof';
import { areTogether, bestSeats } from '$domain/seat-map/best';
import { areaLine, isSame, type Line, linesOf, places, seatLine, wanted } from '$domain/seat-map/cart';
import { type Area, BLOCKED, COMPANION, FREE, HELD, House, type Shows, type TicketType, WHEELCHAIR } from '$domain/seat-map/house';
import { assignTypes, type Party, partyOf, partySize, partyTypes, type PartyType, peopleOf, type Place, placesOf, typeIn, withCompanion, withinQuotas, withinSpaces, withSuggested } from '$domain/seat-map/party';
import { freeSpaces, hasSpaces, isSpace, savedNeed, saveNeed, spacesIn } from '$domain/seat-map/wheelchair-need';
import { allowHeld, countOf, readQuotas } from '$domain/seat-map/quotas';
import { readSeats } from '$domain/seat-map/read';
import { atSteps } from '$domain/seat-map/steps';
import { tiersOf } from '$domain/seat-map/tiers';
import { inWords } from '$domain/showtimes/rows';
import { basketFor, ended, type Held, heldFor, holdRequest, listeners, loadHold, saveChange } from './holds';
import { type Basket, basketOf, isHolding, keepBasket, storedDates } from './kept';
import { word } from './words';

export type Watcher = {
  /** Anything but a seat's state has changed. */
  changed(): void;
  /** A seat looks different. */
  touched(seat: number): void;
  /** The showtime is gone. */
  gone(): void;
};

type EventFacts = Pick<Schemas['Widget'], 'title' | 'translations'>;

/** Counts follow the map at most so often. */
const COUNT_EVERY_MS = 300;

/** A refusal that settles a request. After any other failure, it may or may not have happened. */
const isFinal = ({ status }: Problem): boolean => status >= 400 && status < 500;
const seatsIn = (lines: Line[]): Set<number> => new Set(lines.flatMap((line) => line.seat ?? []));
const typeNames = (lines: Line[]): string[] => lines.flatMap(({ type, quantity }) => Array<string>(quantity).fill(type.name));

export class Choice {
  lines: Line[] = [];
  /** The seats among `lines`. */
  mine = new Set<number>();
  held: (Held & { lines: Line[] }) | undefined;
  status: Status = 'connecting';
  busy = false;
  refusal: Problem | undefined;
  /** What happened without the visitor's doing. */
  notice = '';
  /** What came of the last thing they did. */
  said = '';
  readonly types: PartyType[];
  party: Party;
  /** The prices that are shown; all if empty. */
  tiers = new Set<number>();
  /** Whether only wheelchair spaces are shown. */
  wheelchair = false;
  /** Whether the party needs a wheelchair space, whatever is shown. */
  needsSpace = false;
  /** Whether the buyer has agreed to see this performance without a space, and so is not asked again. */
  goesWithout = false;
  /** Whether the need is only known from a tap on the filter, which a second tap takes back. */
  private isNeedGuessed = false;
  /** What the visitor is being asked before the places are held. */
  asking: 'space' | 'replace' | undefined;
  readonly most: number;

  /** The states as the cluster tells them. In the house, seats that the visitor holds are free. */
  private readonly told: Uint8Array;
  private own = new Set<number>();
  /** The hold as it was when the prices were read, whose price steps are without its tickets. */
  private heldAtFirst: Schemas['Hold'] | undefined;
  private unanswered: Basket['unanswered'];
  private readonly feed: Feed;
  private looking: Promise<undefined> | undefined;
  private counting: ReturnType<typeof setTimeout> | undefined;

  private constructor(readonly showtime: Schemas['Showtime'], readonly house: House, private readonly event: EventFacts, private readonly watcher: Watcher) {
    this.most = Math.min(showtime.max_places_per_order ?? 10, showtime.max_places_per_buyer ?? Infinity);
    this.types = partyTypes(house.tiers);
    this.party = partyOf(this.types, withSuggested(house.tiers, Array<string>(Math.min(2, this.most)).fill('')));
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
  static async read(id: string, event: EventFacts, watcher: Watcher): Promise<Choice> {
    const showtime = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime: id } } }));
    const geometry = await given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan: showtime.plan ?? '' } } }));
    const choice = new Choice(showtime, new House(geometry, tiersOf(showtime), showtime), event, watcher);
    const unread = storedDates().filter((other) => other !== id && isHolding(other) && !heldFor(other));
    await Promise.all([loadHold(id), Promise.allSettled(unread.map(loadHold))]);
    // The same people usually come to the next show. Ids sort by time.
    const [last] = basketFor(showtime).sort((a, b) => (a.hold.id < b.hold.id ? 1 : -1));
    if (last) choice.party = partyOf(choice.types, withinQuotas(choice.types, peopleIn(last.hold).slice(0, choice.most)));
    choice.needsSpace = savedNeed() ?? basketFor(showtime).some(({ hold }) => hold.places.some(isSpace));
    choice.party = withinSpaces(choice.types, choice.needsSpace ? withCompanion(choice.types, choice.party) : choice.party, Number(choice.needsSpace));
    choice.follow();
    choice.heldAtFirst = choice.held?.hold;
    choice.wheelchair = choice.needsSpace && !choice.lines.length && hasSpaces(choice.house);
    allowHeld(choice.house.tiers, choice.held?.lines ?? []);
    choice.countParty();
    return choice;
  }

  start(): void {
    listeners.add(this.follow);
    this.feed.start();
  }

  stop(): void {
    listeners.delete(this.follow);
    this.feed.stop();
    clearTimeout(this.counting);
  }

  readonly shows: Shows = (tier, attributes, counts = false) =>
    (!this.tiers.size || this.tiers.has(tier)) && (!this.wheelchair || (attributes & (counts ? WHEELCHAIR : WHEELCHAIR | COMPANION)) !== 0);

  /** The name or description of a ticket type or a band, in the visitor's language if the organisation has translated it. */
  inLanguage(text: string): string {
    const known = this.event.translations?.[language()] ?? {};
    return (Object.hasOwn(known, text) && known[text]) || text;
  }

  /** Whether exactly what is selected is held. */
  get isHeld(): boolean {
    return !!this.held && isSame(this.lines, this.held.lines);
  }

  /** The lines at the prices that the basket charges. */
  get charged(): Line[] {
    return atSteps(this.lines, this.isHeld ? this.held?.hold : this.heldAtFirst);
  }

  /** Where nothing is numbered there are no spaces to choose. */
  get lacksSpace(): boolean {
    return this.needsSpace && this.house.count > 0 && !spacesIn(this.lines);
  }

  /** Notes the need for the rest of the visit, and gives the companion's price to one of the party or takes it back. */
  setNeed(isNeeded: boolean): void {
    saveNeed(isNeeded);
    this.goesWithout = false;
    [this.needsSpace, this.isNeedGuessed, this.wheelchair] = [isNeeded, false, isNeeded && freeSpaces(this.house).length > 0];
    if (places(this.lines) > partySize(this.party)) this.countParty();
    this.party = isNeeded ? withCompanion(this.types, this.party) : withinSpaces(this.types, this.party, 0);
    this.choose(assignTypes(this.house, peopleOf(this.types, this.party), placesOf(this.lines)));
  }

  toggleSpaces(): void {
    const [isShown, isNew] = [!this.wheelchair, !this.needsSpace];
    if (isNew || (this.isNeedGuessed && !spacesIn(this.lines))) this.setNeed(isShown);
    this.wheelchair = isShown;
    this.isNeedGuessed ||= isNew && isShown;
  }

  /** Gives up places that lack a wheelchair space, and shows where the spaces are. */
  showSpaces(): void {
    this.tiers.clear();
    this.wheelchair = true;
    this.choose([]);
    for (let seat = 0; seat < this.house.count; seat++) this.watcher.touched(seat);
    this.recount();
  }

  /** How many seats and standing places of those that are shown can be had. */
  get available(): number {
    const { house } = this;
    const seats = house.tier.filter((tier, seat) => house.isFree(seat) && this.shows(tier, house.attributes[seat] as number, true));
    return house.areas.reduce((sum, area) => sum + (this.shows(area.tier, 0) ? this.freeIn(area) : 0), seats.length);
  }

  get isSoldOut(): boolean {
    const { house } = this;
    return house.known && !this.held && !this.lines.length && !house.areas.some((area) => this.freeIn(area)) && !house.states.some((_, seat) => house.isFree(seat));
  }

  /** Including what the visitor holds there. */
  freeIn(area: Area): number {
    return (this.house.areaFree[area.index] ?? 0) + places(this.held?.lines.filter((line) => line.area === area.index) ?? []);
  }

  /** How many more of a type its quota allows. */
  roomFor(type: TicketType): number {
    return (type.left ?? Infinity) - countOf(this.lines, type.id);
  }

  recount(): void {
    clearTimeout(this.counting);
    this.counting = undefined;
    this.house.recount(this.shows);
    this.watcher.changed();
  }

  /** Brings seats of the house up to date, and drops those from the selection that somebody else has taken. */
  private settle(seats: Iterable<number>, mayLook = true): void {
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
    if (mayLook && [...this.own].some((seat) => this.told[seat] !== HELD)) this.look();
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
    const { id } = this.showtime;
    const { places: seats, areas } = wanted(this.house, this.lines);
    if (this.isHeld) this.unanswered = undefined;
    keepBasket(id, { ...basketOf(id), chosen: { places: seats.map((seat) => (typeof seat === 'string' ? { id: seat } : seat)), areas }, isHeld: this.isHeld, unanswered: this.unanswered });
  }

  /** Takes over this date's hold from the basket, and the selection that is stored with it. */
  private readonly follow = (): void => {
    const { id } = this.showtime;
    const [held, { chosen, isHeld, unanswered }, before] = [heldFor(id), basketOf(id), this.own];
    if (this.held && !held) this.said = '';
    this.held = held && { ...held, lines: linesOf(this.house, held.hold) };
    this.own = seatsIn(this.held?.lines ?? []);
    this.unanswered = unanswered;
    this.select(isHeld && this.held ? this.held.lines : linesOf(this.house, chosen));
    this.settle([...before, ...this.own], false);
  };

  /** Asks how the hold stands. If no node answers, everything stays as it is. */
  private look(): void {
    this.looking ??= loadHold(this.showtime.id).catch(() => undefined).then(() => (this.looking = undefined));
  }

  /** Sets the steppers to what is selected. */
  private countParty(): void {
    if (this.lines.length) this.party = partyOf(this.types, typeNames(this.lines));
  }

  /** A change by the visitor. */
  choose(lines: Line[], said = ''): void {
    if (this.busy) return;
    this.asking = undefined;
    const tooMany = places(lines) > this.most && places(lines) > places(this.lines);
    [this.refusal, this.notice, this.said, ended.length] = [undefined, tooMany ? say('max.reached', { n: this.most }) : '', said, 0];
    this.select(tooMany ? this.lines : lines);
  }

  toggle(seat: number): void {
    const line = seatLine(this.house, seat);
    if (this.mine.has(seat)) this.choose(this.seated(this.lines.filter((one) => one.seat !== seat)));
    else if (line && this.house.isFree(seat)) {
      // The seat goes to the first person who has none yet.
      const seated = partyOf(this.types, typeNames(this.lines));
      const next = this.types.find(({ name }) => (seated[name] ?? 0) < (this.party[name] ?? 0));
      this.choose(this.seated([...this.lines, { ...line, type: typeIn(line.tier, next?.name ?? '') ?? line.type }]));
    }
  }

  /** A companion's ticket depends on the other seats, so with one in the party all types are given anew. */
  seated(lines: Line[]): Line[] {
    const people = peopleOf(this.types, this.party);
    if (!this.types.some(({ name, companion }) => companion && people.includes(name))) return lines;
    return assignTypes(this.house, people, placesOf(lines));
  }

  /** Whether a place may have a type. Each wheelchair space allows one companion, on another seat. */
  allows(line: Line, type: TicketType): boolean {
    if (!type.companion || type.id === line.type.id) return true;
    return !(line.attributes & WHEELCHAIR) && this.lines.filter((one) => one.type.companion).length < spacesIn(this.lines);
  }

  setType(line: Line, type: TicketType | undefined): void {
    this.choose(this.lines.map((one) => (one.key === line.key ? { ...one, type: type ?? one.type } : one)));
    if (places(this.lines) >= partySize(this.party)) this.countParty();
  }

  /** Changes who is coming, and gives their ticket types to the places that are selected. */
  setParty(name: string, count: number): void {
    this.party = { ...this.party, [name]: count };
    const missing = partySize(this.party) - places(this.lines);
    const lines = assignTypes(this.house, peopleOf(this.types, this.party), placesOf(this.lines));
    this.choose(lines, lines.length && missing > 0 ? word('party.missing', { n: missing }) : '');
  }

  setArea(area: number, type: TicketType, quantity: number): void {
    const line = areaLine(this.house, area, quantity, type);
    if (line) this.choose([...this.lines.filter((one) => one.key !== line.key), ...(quantity > 0 ? [line] : [])]);
  }

  /** Selects these seats instead of the others, with the same ticket types; tickets for areas stay. */
  moveTo(seats: number[]): void {
    const moved = assignTypes(this.house, typeNames(this.lines.filter((line) => line.seat !== undefined)), seats.map((seat) => ({ seat })));
    this.choose([...moved, ...this.lines.filter((line) => line.area !== undefined)]);
  }

  /** Selects the best seats of the prices that are shown or, if there are none, standing places. Returns the seats. */
  chooseBest(chairs = Number(this.needsSpace)): number[] {
    const { house } = this;
    if (!chairs) this.wheelchair = false;
    const quantity = partySize(this.party);
    const seats = bestSeats(house, { quantity, chairs, tiers: this.tiers });
    const area = !chairs && house.areas.find((one) => house.tiers[one.tier]?.types.length && this.shows(one.tier, 0) && this.freeIn(one) >= quantity);
    const choose = (found: Place[], said: string) => this.choose(assignTypes(house, peopleOf(this.types, this.party), found), said);
    const names = inWords(seats.map((seat) => house.labels[seat] as string)).join('; ');
    if (seats.length) choose(seats.map((seat) => ({ seat })), areTogether(house, seats) ? names : `${say('apart', { n: quantity })} ${names}`);
    else if (area) choose(Array<Place>(quantity).fill({ area: area.index }), `${quantity} × ${area.name}`);
    else this.refusal = { code: chairs ? 'no-wheelchair' : 'not-enough-places', status: 409 };
    this.watcher.changed();
    return seats;
  }

  /** Holds what is selected. A hold that exists is changed in one step, so the seats that stay are never released. */
  async hold(): Promise<void> {
    if (this.busy) return;
    [this.busy, this.refusal, this.notice, this.said, ended.length] = [true, undefined, '', '', 0];
    const { held, showtime, event: { title } } = this;
    this.asking = undefined;
    const body = wanted(this.house, this.lines);
    const text = JSON.stringify(body);
    const { key } = (this.unanswered = this.unanswered?.body === text ? this.unanswered : { body: text, key: drawn() });
    this.select(this.lines);
    const ask = (proof = {}) => given(held
      ? client.PATCH('/api/v1/holds/{hold}', { ...holdRequest(held.hold.id, held.token), body })
      : client.POST('/api/v1/showtimes/{showtime}/holds', { params: { path: { showtime: showtime.id } }, headers: { 'Idempotency-Key': key, ...proof }, body }));
    try {
      const hold = await ask().catch((error: unknown) => {
        if (problemOf(error).code !== 'proof-required') throw error;
        this.said = say('proof.working');
        this.watcher.changed();
        return withProof(error, ask);
      });
      saveChange({ hold, token: held?.token ?? hold.token ?? '', showtime, title });
      this.said = word('basket.in');
      if (this.needsSpace || hold.places.some(isSpace)) saveNeed(true);
    } catch (error) {
      const problem = problemOf(error);
      this.said = '';
      if (isFinal(problem)) this.unanswered = undefined;
      this.keep();
      if (problem.code === 'seats-taken' && problem.seats?.length) this.lose(problem.seats.map(({ id }) => this.house.ids.indexOf(id)));
      else this.refusal = problem;
    }
    // An answer that was repeated has the time of the first, and a change may have happened although no answer came.
    await loadHold(showtime.id).catch(() => undefined);
    if (this.isHeld) this.refusal = undefined;
    if (this.refusal?.reason === 'quota-exceeded') allowHeld(this.house.tiers, this.held?.lines ?? [], await readQuotas(showtime.id));
    this.busy = false;
    this.settle(this.told.keys());
    this.recount();
  }
}
