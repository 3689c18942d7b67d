// What the clerk asks for on the date that is open, beside what is held for it.
/* eslint-disable svelte/prefer-svelte-reactivity -- the sets here are replaced, never changed */
import type { Schemas } from '$lib/api/client';
import { now } from '$lib/api/now.svelte';
import type { Problem } from '$lib/api/problem';
import type { House } from '$domain/seat-map/house';
import type { OwnTill } from '$admin/shared/tenders/till.svelte';
import type { Subscription } from '$admin/shared/subscriptions/subscription';
import {
  type Chosen,
  countsOf,
  type Offer,
  offersOf,
  seatsOf,
  sumOf,
  type Typed,
  typedOf,
  withHeld,
} from '$admin/shared/desk/basket';
import { chosenAt } from './finding';
import { placesFor } from './holds';
import type { OpenedBlock } from '$admin/shared/desk/sale-items.svelte';
import type { Sold } from './last-sale';
import { needed, type Override } from '$admin/shared/desk/overrides';
import { withDefaultFirst, withPricesOf } from './quotas';

type Hold = Schemas['Hold'];
/** With a `subscription`, `showtime` is that subscription in the shape of a performance. */
export type Desk = {
  house: House;
  showtime: Schemas['Showtime'];
  subscription?: Subscription | undefined;
  /** Whether the clerk has come from the door, to sell to people who are waiting to go in. */
  isAtDoor: boolean;
  title: string;
  zone: string;
  version: () => number;
  till: OwnTill;
  onsold: (sold: Sold) => void;
};

/** The part of a sale that sends no requests. */
export abstract class Choice {
  typed: Typed = $state.raw({});
  chosen: Chosen[] = $state.raw([]);
  voucher = $state('');
  /** The overrides that the clerk has ticked. */
  allowed: Override[] = $state([]);
  /** This date's hold. It stays while the clerk asks for something else, until `find` changes it in one step. */
  held: Hold | undefined = $state.raw();
  /** Set if `held` is a reservation that is being collected or changed. */
  reservation: Schemas['Reservation'] | undefined = $state.raw();
  /** The hold that renews a subscriber's own seats, which needs no override. */
  protected renewal: string | undefined = $state();
  /** Whether a change to that reservation has been saved. */
  saved = $state(false);
  block: OpenedBlock | undefined = $state();
  busy = $state(false);
  refused: Problem | undefined = $state.raw();
  /** The performance with the prices that were read last. */
  priced: Schemas['Showtime'];
  readonly offers: Offer[];
  /** The seats to mark on the plan. */
  readonly mine: ReadonlySet<number>;

  /** Overrides that the server turned out to need. */
  protected learnt: Override[] = $state.raw([]);
  protected edited = $state(false);
  /** Held seats that make up the numbers typed before any others are looked for. */
  protected reusable: Chosen[] = $state.raw([]);

  constructor(readonly desk: Desk) {
    this.priced = $state.raw(desk.showtime);
    if (desk.isAtDoor) this.allowed = ['after_sale'];
    const current = (offer: Offer) => withDefaultFirst(withPricesOf(this.priced, offer), desk.showtime);
    this.offers = $derived(desk.version() >= 0 ? offersOf(desk.house).map(current) : []);
    this.mine = $derived(new Set((this.hold ? this.heldSeats : this.wantedSeats).map(({ seat }) => seat)));
  }

  abstract get isPresale(): boolean;
  /** This date's hold, if it is what the clerk asks for. */
  get hold(): Hold | undefined {
    return this.edited ? undefined : this.held;
  }
  /** Whether any place that is asked for or held comes from the block. */
  get usesBlock(): boolean {
    const { places = [], areas = [] } = this.block ?? {};
    return (
      [...this.wantedSeats, ...this.heldSeats].some(({ id }) => places.includes(id)) ||
      this.offers.some((offer) => areas.includes(offer.area ?? '') && this.counts(offer).some(Boolean))
    );
  }
  counts(offer: Offer): number[] {
    return countsOf(offer, this.typed, this.chosen);
  }
  get tickets(): number {
    return sumOf(this.offers.flatMap((offer) => this.counts(offer)));
  }
  get isRenewal(): boolean {
    return !!this.hold && this.hold.id === this.renewal;
  }
  /** The overrides to offer. */
  get overrides(): Override[] {
    if (this.isRenewal) return [];
    const all = [
      ...new Set([...(this.#addsNoPlaces ? [] : needed(this.desk.showtime, this.tickets, now())), ...this.learnt]),
    ];
    return all.filter((one) =>
      one === 'before_sale' ? !this.isPresale : one !== 'after_sale' || !this.desk.subscription,
    );
  }
  /** Held seats that are no longer asked for. The clerk can choose them again. */
  get spare(): number[] {
    return this.heldSeats.map(({ seat }) => seat).filter((seat) => !this.mine.has(seat));
  }

  protected get heldSeats(): Chosen[] {
    const { house } = this.desk;
    const seats = (this.held?.places ?? []).map(({ id, ticket_type }) => ({
      ...chosenAt(house, house.ids.indexOf(id)),
      type: ticket_type ?? undefined,
    }));
    return seats.filter(({ seat }) => seat >= 0).sort((a, b) => a.seat - b.seat);
  }
  protected get wantedSeats(): Chosen[] {
    return withHeld(this.offers, this.typed, this.chosen, this.reusable);
  }
  /** Whether a reservation gets no place that it does not have. Such a change needs no override. */
  get #addsNoPlaces(): boolean {
    if (!this.reservation || !this.held) return false;
    const [had, seats] = [typedOf(this.offers, this.held), this.heldSeats];
    return (
      this.offers.every((offer) => sumOf(this.counts(offer)) <= sumOf(had[offer.key] ?? [])) &&
      this.wantedSeats.every(({ id }) => seats.some((seat) => seat.id === id))
    );
  }

  /** Call it when the clerk asks for something else. */
  edit(): void {
    [this.edited, this.saved, this.refused] = [true, false, undefined];
  }

  setCount(offer: Offer, type: number, count: number): void {
    if (this.busy) return;
    this.edit();
    const counts = offer.types.map((_, n) => (n === type ? count : (this.typed[offer.key]?.[n] ?? 0)));
    this.typed = { ...this.typed, [offer.key]: counts };
    // The first type also shows chosen seats that were not typed, so a smaller number there lets go of some.
    const surplus = type || !count ? [] : seatsOf(offer, this.chosen).slice(sumOf(counts));
    this.chosen = this.chosen.filter((seat) => !surplus.includes(seat));
  }

  /** A click on a held seat keeps the others. A click on a free one replaces those that were found automatically.
      A reservation loses or gains just that seat. */
  toggle(seat: number): void {
    if (this.busy) return;
    const [seats, held] = [
      this.hold ? this.heldSeats : this.wantedSeats,
      this.heldSeats.find((one) => one.seat === seat),
    ];
    const clicked = seats.find((one) => one.seat === seat);
    this.edit();
    if (clicked && this.reservation) this.#countOneLess(clicked);
    this.chosen = clicked
      ? seats.filter((one) => one !== clicked)
      : [...(this.reservation ? seats : this.chosen), held ?? chosenAt(this.desk.house, seat)];
    this.reusable = this.reservation ? this.reusable.filter((one) => one.seat !== seat) : [];
  }

  #countOneLess({ tier, type }: Chosen): void {
    const offer = this.offers.find((one) => !one.area && one.tier === tier);
    if (!offer) return;
    const counts = this.counts(offer);
    const own = offer.types.findIndex(({ id }, n) => id === type && counts[n]);
    const less = own >= 0 ? own : counts.findIndex(Boolean);
    this.typed = { ...this.typed, [offer.key]: counts.map((count, n) => (n === less ? count - 1 : count)) };
  }

  /** Keeps the numbers, and leaves the seats to be chosen again. */
  clearSeats(): void {
    this.edit();
    [this.chosen, this.reusable] = [[], []];
  }

  protected body(withSpaces: boolean): Schemas['HoldBody'] {
    const { offers, typed, chosen, mine } = this;
    const seats = { wanted: this.wantedSeats, held: this.held && this.heldSeats, isReserved: !!this.reservation };
    const wanted = placesFor({ house: this.desk.house, offers, typed, chosen, mine, ...seats }, withSpaces);
    const [voucher, overrides] = [
      this.voucher.trim(),
      [...this.ticked, ...(this.usesBlock ? ['blocked' as const] : [])],
    ];
    return {
      ...wanted,
      ...(voucher === (this.held?.voucher ?? '') ? {} : { voucher }),
      ...(overrides.length ? { overrides } : {}),
    };
  }

  protected get ticked(): Override[] {
    return this.overrides.filter((one) => this.allowed.includes(one));
  }
}
