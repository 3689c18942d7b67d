//! Who is coming and which places they have chosen, before that goes into the basket. It survives a reload and Back.
/* eslint-disable svelte/prefer-svelte-reactivity -- the sets here are replaced, never changed */
import type { Schemas } from '$lib/api/client';
import { now } from '$lib/api/now.svelte';
import type { Problem } from '$lib/api/problem';
import { store, stored, visit } from '$lib/api/storage';
import { type Hold, lastParty } from '$shop/basket/store.svelte';
import type { SeatAccess } from '$shop/memberships/seat-page-parts';
import { isSame, type Line, linesOf, type Named, places, wanted } from '$domain/seat-map/cart';
import { type Area, COMPANION, type House, type Shows, WHEELCHAIR } from '$domain/seat-map/house';
import {
  assignTypes,
  type Party,
  partyOf,
  partySize,
  partyTypes,
  peopleOf,
  type Place,
  placesOf,
  withCompanion,
  withinSpaces,
  withinQuotas,
  withSuggested,
} from '$domain/seat-map/party';
import { hasSpaces, isSpace, savedNeed, saveNeed, spacesIn } from '$domain/seat-map/wheelchair-need';
import { allowHeld } from '$domain/seat-map/quotas';
import { atSteps, type Tickets } from '$domain/seat-map/steps';
import { best, type SaleStatus, statusAt, wayOf } from '$domain/showtimes/sale-status';
import type { SeasonSale } from '$shop/subscriptions/sale.svelte';
import { type LiveSeats, placesWith } from './live-seats.svelte';
import { t } from 'texts:seats';

/** The index of a price tier, wheelchair spaces, or everything. */
export type Filter = number | 'wheelchair' | undefined;
type Unanswered = { body: string; key: string } | undefined;
/** `basis` is the content of the hold that the choice started from. A choice with another basis is out of date. */
type Saved = {
  people?: string[];
  chosen?: Named;
  basis?: string;
  voucher?: string;
  /** Whether the hold had a code. If it has none now, the buyer has removed it in the basket. */
  hadVoucher?: boolean;
  atPlan?: boolean;
  asList?: boolean;
  /** The id of the tier that the filter shows. */
  tier?: string;
  wheelchair?: boolean;
  spaces?: number;
  goesWithout?: boolean;
  unanswered?: Unanswered;
};

/** `key` is the id of the performance, unless the selection is for an exchange. */
export const savedSelection = (key: string): Saved => stored<Saved>(`usher.seats.${key}`, {}, visit);
const saveSelection = (key: string, saved: Saved) => store(`usher.seats.${key}`, saved, visit);
const seatsIn = (lines: Line[]): number[] => lines.flatMap(({ seat }) => seat ?? []);
const typeNames = (lines: Line[]): string[] =>
  lines.flatMap(({ type, quantity }) => Array<string>(quantity).fill(type.name));

export class Selection {
  party: Party = $state.raw({});
  lines: Line[] = $state.raw([]);
  filter: Filter = $state();
  /** How many wheelchair spaces the party needs, whatever the filter shows. */
  spaces = $state(0);
  /** Whether the need is only known from a tap on the filter, which a second tap takes back. */
  isNeedGuessed = false;
  /** Whether the buyer has agreed to see this performance without a space, and so is not asked again. */
  goesWithout = $state(false);
  asList = $state(false);
  voucher = $state('');
  /** On a phone: whether "Who's coming?" has been answered. */
  atPlan = $state(false);
  /** The basket's hold for this performance. */
  hold: Hold | undefined = $state.raw();
  /** The holds of unpaid orders for this performance. */
  unpaid: Hold[] = $state.raw([]);
  /** The one of those whose order the buyer has agreed to replace. */
  replacing: Hold | undefined;
  /** The server's verdict for somebody with the promo code. */
  codeSale: Schemas['Sale'] | undefined = $state.raw();
  /** Chosen seats that somebody else took first. */
  lost: Line[] = $state.raw([]);
  refusal: Problem | undefined = $state.raw();
  /** What came of the last action, for the status line. */
  said = $state('');
  busy = $state(false);
  /** A request that got no answer. It may have worked, so it is repeated with the same idempotency key. */
  unanswered: Unanswered = $state.raw();
  /** Finds the best seats anew. It is set while the page chose the seats and the buyer has not changed them. */
  proposeAgain: ((said?: string) => void) | undefined;
  /** Reading it makes the house's ticket types reactive. */
  offers = $state(0);
  /** The hold as it was when the prices were read, whose price steps are without its tickets. */
  heldAtFirst: Hold | undefined = $state.raw();
  /** Seats that a smaller party gave up. Turning an adult into a child takes two steps, and must not cost a seat. */
  private spare: Place[] = [];

  readonly types = $derived.by(() => (void this.offers, partyTypes(this.house.tiers)));
  readonly people = $derived(peopleOf(this.types, this.party));
  readonly size = $derived(partySize(this.party));
  readonly missing = $derived(this.size - places(this.lines));
  readonly charged = $derived.by(() => this.priced(this.lines));
  readonly seats = $derived(new Set(seatsIn(this.lines)));
  readonly chosenSpaces = $derived(spacesIn(this.lines));
  /** Where nothing is numbered there are no spaces to choose. */
  readonly lacksSpace = $derived.by(() => this.house.count > 0 && this.chosenSpaces < this.spaces);
  readonly companionsMax = $derived(this.spaces && Math.max(this.spaces, this.chosenSpaces));
  /** The tiers that the filter is narrowed to, if any. */
  readonly tiers = $derived(typeof this.filter === 'number' ? [this.filter] : []);
  /** What the plan marks as the buyer's. */
  readonly mine = $derived.by(
    () => new Set([...this.seats, ...this.unpaid.flatMap((hold) => seatsIn(linesOf(this.house, hold)))]),
  );
  readonly isInBasket = $derived.by(
    () =>
      !!this.hold &&
      isSame(this.lines, linesOf(this.house, this.hold)) &&
      this.voucher.trim() === (this.hold.voucher ?? ''),
  );
  readonly shows: Shows = $derived.by(() => {
    const { filter } = this;
    // Companion seats are shown with wheelchair spaces, but do not count as such.
    if (filter === 'wheelchair') return (_, is, counts) => (is & (counts ? WHEELCHAIR : WHEELCHAIR | COMPANION)) !== 0;
    return (tier) => filter === undefined || tier === filter;
  });

  constructor(
    readonly showtime: Schemas['Showtime'],
    readonly house: House,
    readonly live: LiveSeats,
    /** Moves the plan to seats and areas. */
    readonly show: (seats: number[], areas?: Area[]) => void,
    /** If the places are for a subscription, whose id `showtime` then has. */
    readonly season?: SeasonSale,
    /** If there is a presale, or the buyer may be a member. */
    readonly access?: SeatAccess,
  ) {}

  get most(): number {
    const { max_places_per_order: perOrder, max_places_per_buyer: perBuyer } = this.showtime;
    return Math.min(perOrder ?? 10, perBuyer ?? Infinity, this.access?.holderTickets ?? Infinity);
  }

  /** These tickets at the prices that the basket will charge. */
  priced<T extends Tickets>(lines: T[]): T[] {
    const stepped = atSteps(lines, this.heldAtFirst);
    return this.access?.charged(stepped) ?? stepped;
  }

  /** Whether the seats' states have arrived. Unlike `house.known` it is reactive, and is read again after each count. */
  get knowsAvailability(): boolean {
    return this.live.version > 0 && this.house.known;
  }

  /** The best that the server says for this visitor, as anybody, as a member or with their code. */
  get status(): SaleStatus {
    const own = [this.access?.benefits?.sale, this.codeSale].filter((sale) => !!sale);
    const status = best([...own, this.showtime.sale].map((sale) => statusAt(sale, now())));
    // The server gives no verdict for a subscription's presale, nor for a hold that is there already.
    return wayOf(status) === 'later' && this.showtime.presales?.length && this.isEarly ? 'open' : status;
  }

  /** Whether a presale has let the buyer in. */
  get isEarly(): boolean {
    return !!this.hold || Date.parse(this.access?.from ?? '') <= now();
  }

  private get basis(): string {
    return this.hold ? JSON.stringify(wanted(this.house, linesOf(this.house, this.hold))) : '';
  }

  /** The need holds for the whole visit, but the number only for this performance. */
  private spacesNeeded({ spaces }: Saved): number {
    const held = this.hold?.places.filter(isSpace).length ?? 0;
    return (savedNeed() ?? held) ? spaces || held || 1 : 0;
  }

  /** Starts from what this tab last showed, or from the basket if that has changed since. */
  restore(saved: Saved, spaces = this.spacesNeeded(saved)): void {
    const { chosen, basis, atPlan, asList, tier, wheelchair, unanswered } = saved;
    const { event, timed_entry: isTimed } = this.showtime;
    if (!this.hold && !basis) this.unanswered = unanswered;
    this.countQuotas();
    // Nobody was coming while there was no ticket type to choose.
    const known = saved.people?.length ? saved.people : isTimed ? savedSelection(event).people : undefined;
    const ordered = this.unpaid[0] && typeNames(linesOf(this.house, this.unpaid[0]));
    const coming = withSuggested(this.house.tiers, (known ?? ordered ?? lastParty() ?? ['', '']).slice(0, this.most));
    const party = partyOf(this.types, chosen ? coming : withinQuotas(this.types, coming));
    [this.spaces, this.goesWithout] = [spaces, !!saved.goesWithout];
    this.party = withinSpaces(this.types, spaces && !known ? withCompanion(this.types, party) : party, spaces);
    this.atPlan = !!atPlan || !!this.hold || this.unpaid.length > 0;
    this.asList = !!asList;
    const at = this.house.tiers.findIndex(({ id }) => id === tier);
    if (at >= 0) this.filter = at;
    else if (spaces && (wheelchair ?? !this.hold) && hasSpaces(this.house)) this.filter = 'wheelchair';
    if (chosen && basis === this.basis) {
      this.lines = linesOf(this.house, chosen);
      if (this.chosenSpaces > spaces) this.party = party;
    } else if (this.hold) this.adopt(this.hold);
  }

  save(key = this.showtime.id): void {
    const { places, areas } = wanted(this.house, this.lines);
    const chosen = { places: places.map((place) => (typeof place === 'string' ? { id: place } : place)), areas };
    const { people, basis, voucher, atPlan, asList, unanswered, filter } = this;
    saveSelection(key, {
      people,
      chosen,
      basis,
      voucher,
      hadVoucher: !!this.hold?.voucher,
      atPlan,
      asList,
      tier: typeof filter === 'number' ? this.house.tiers[filter]?.id : undefined,
      // Without a need there was no reason to show the spaces, so one that arises later shows them.
      wheelchair: this.spaces ? filter === 'wheelchair' : undefined,
      spaces: this.spaces,
      goesWithout: this.goesWithout,
      unanswered,
    });
    // The same people will come if they try another time.
    if (this.showtime.timed_entry && key === this.showtime.id) saveSelection(this.showtime.event, { people });
  }

  /** Overwrites the party saved for that showtime. */
  takePartyTo(showtime: string): void {
    saveSelection(showtime, { people: this.people });
  }

  /** Notes the need for the rest of the visit, and gives the companion's price to one of the party or takes it back. */
  setNeed(isNeeded: boolean): void {
    const { types, party, proposeAgain, lines } = this;
    saveNeed(isNeeded);
    [this.spaces, this.isNeedGuessed, this.goesWithout] = [Number(isNeeded), false, false];
    this.party = isNeeded ? withCompanion(types, party) : withinSpaces(types, party, 0);
    this.choose(proposeAgain ? [] : placesOf(lines));
  }

  /** Works out how many of each ticket type the buyer can have. */
  countQuotas(fresh?: Map<string, number>): void {
    // An unpaid order gives its tickets back if it is replaced. Fresh counts follow a refusal, so it was not.
    const own = this.hold ? [this.hold] : fresh && !this.replacing ? [] : this.unpaid;
    allowHeld(
      this.house.tiers,
      own.flatMap((hold) => linesOf(this.house, hold)),
      fresh,
    );
    this.offers += 1;
  }

  /** A promo code has changed the house's ticket types. */
  typesChanged(): void {
    const { people } = this;
    this.countQuotas();
    this.party = partyOf(this.types, (people.length ? people : ['']).slice(0, this.most));
  }

  /** Chooses what a hold has. */
  adopt(hold: Hold): void {
    this.lines = linesOf(this.house, hold);
    this.party = partyOf(this.types, typeNames(this.lines));
  }

  /** Without a hold, its seats stay the buyer's until the feed reports them released: they must not look lost. */
  setHold(hold: Hold | undefined): void {
    this.hold = hold;
    this.live.own.areas = {};
    if (!hold) return;
    const own = (this.live.own = placesWith(seatsIn(linesOf(this.house, hold))));
    for (const { area, quantity } of hold.areas ?? []) own.areas[area] = (own.areas[area] ?? 0) + quantity;
  }

  choose(chosen: Place[], said = ''): void {
    [this.lines, this.spare] = [assignTypes(this.house, this.people, chosen), []];
    [this.refusal, this.lost, this.said, this.proposeAgain] = [undefined, [], said, undefined];
  }

  setCount(type: string, count: number): void {
    const { proposeAgain } = this;
    const chosen = placesOf(this.lines);
    const last = this.missing ? undefined : chosen.at(-1);
    this.party = { ...this.party, [type]: count };
    if (this.size) this.spaces = Math.min(this.spaces, this.size);
    // One more person stands where the others stand, or gets the seat that was given up last.
    if (last?.area !== undefined) chosen.push(last);
    else chosen.push(...this.spare.filter(({ seat = -1 }) => this.house.isFree(seat)));
    this.choose(chosen.slice(0, this.size));
    this.spare = chosen.slice(this.size);
    proposeAgain?.();
  }

  /** The areas that the filter shows, the cheapest first. */
  get areas(): Area[] {
    const { areas, tiers } = this.house;
    return areas.filter(({ tier }) => tiers[tier]?.types.length && this.shows(tier, 0)).sort((a, b) => b.tier - a.tier);
  }

  /** Drops chosen seats that somebody else has taken. Seats that the page had proposed are replaced by the next best. */
  dropTaken(taken = [...this.seats].filter((seat) => !this.house.isFree(seat))): void {
    // After a lost answer the seats may be the buyer's own: the next try tells.
    if (!taken.length || this.busy || this.unanswered) return;
    const { proposeAgain, lost, lines } = this;
    const isTaken = ({ seat }: { seat?: number | undefined }) => taken.includes(seat ?? -1);
    this.choose(proposeAgain ? [] : placesOf(lines).filter((place) => !isTaken(place)));
    if (proposeAgain) proposeAgain(t('best.again'));
    else this.lost = [...lost, ...lines.filter(isTaken)];
  }
}
