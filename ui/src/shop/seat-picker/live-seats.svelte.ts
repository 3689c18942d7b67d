//! What is available in one performance, kept up to date by the live feed. The buyer's own held places count as available.
import { socketNode } from '$lib/api/client';
import { Feed, type Socket, type Status, type Watched } from '$domain/live-seats/feed';
import type { Frame } from '$domain/live-seats/wire';
import { type Area, BLOCKED, FREE, HELD, type House, type Shows } from '$domain/seat-map/house';
import { readSeats } from '$domain/seat-map/read';

/** The list and the counts follow the plan at most so often. */
const COUNT_EVERY_MS = 300;

export type Watcher = {
  shows: Shows;
  /** Counting waits while this is true, so that the plan follows the finger. */
  isMoving(): boolean;
  seatChanged(seat: number): void;
  counted(): void;
  /** One of the buyer's held seats is no longer held. */
  ownSeatChanged(): void;
  /** The performance no longer exists, or is not on sale as it was. */
  changed(): void;
};
/** Seats by their index, and numbers of places by the id of their area. */
export type Places = { seats: Set<number>; areas: Record<string, number> };
// eslint-disable-next-line svelte/prefer-svelte-reactivity -- read for every seat; `version` tells of changes
export const placesWith = (seats: number[] = [], areas = {}): Places => ({ seats: new Set(seats), areas });

export class LiveSeats {
  status: Status = $state('connecting');
  /** Grows with each count. Reading it makes the house's plain arrays reactive. */
  version = $state(0);
  own = placesWith();
  /** What a promo code opens that is off sale for others. */
  opened = placesWith();
  /** Resolves once the first states are in the house. */
  readonly known: Promise<void>;

  private house: House | undefined;
  /** The states as the cluster reports them. */
  private reported: Uint8Array | undefined;
  private counting: ReturnType<typeof setTimeout> | undefined;
  private resolveKnown!: () => void;
  private resolveHouse!: (house: House) => void;
  private readonly built = new Promise<House>((resolve) => (this.resolveHouse = resolve));

  constructor(
    private readonly showtime: string,
    readonly watcher: Watcher,
  ) {
    this.known = new Promise((resolve) => (this.resolveKnown = resolve));
  }

  /** The feed may start before this: states and plan load at the same time. */
  attach(house: House): void {
    this.house = house;
    this.resolveHouse(house);
  }

  /** Follows the performance's feed, or the one from `makeFeed`, until the returned function is called. */
  follow(makeFeed = (watched: Watched) => new Feed(this.showtime, watched)): () => void {
    const feed = makeFeed({
      open: (failures) =>
        new WebSocket(`${socketNode(failures)}/api/v1/live`, ['usher.live.v1+binary']) as unknown as Socket,
      snapshot: (index) => readSeats(this.showtime, this.built, index),
      onSnapshot: ({ states }) => {
        this.reported = states.slice();
        this.refresh();
      },
      onFrame: (frame) => this.apply(frame),
      onStatus: (status) => (this.status = status),
      onGone: () => this.watcher.changed(),
    });
    feed.start();
    // For scenarios and benchmarks.
    Object.assign(window, { usherFeed: feed });
    return () => feed.stop();
  }

  availableIn(area: Area): number {
    void this.version;
    return (this.house?.areaFree[area.index] ?? 0) + (this.opened.areas[area.id] ?? 0) + (this.own.areas[area.id] ?? 0);
  }

  /** Works out every seat again, as after a change of `own` or `opened`. */
  refresh(): void {
    const { house, reported } = this;
    if (!house || !reported) return;
    for (let seat = 0; seat < Math.min(house.count, reported.length); seat++) this.update(house, seat);
    house.known = true;
    this.count();
    this.resolveKnown();
  }

  count(): void {
    this.house?.recount(this.watcher.shows);
    this.version += 1;
    this.watcher.counted();
  }

  private update(house: House, seat: number): void {
    const reported = this.reported?.[seat] ?? BLOCKED;
    if (reported !== HELD && this.own.seats.delete(seat)) this.watcher.ownSeatChanged();
    // Where every ticket type is hidden, nothing is sold without a promo code.
    const isClosed = reported === FREE && house.tiers[house.tier[seat] ?? 0]?.types.length === 0;
    const isOpen = this.own.seats.has(seat) || (reported === BLOCKED && this.opened.seats.has(seat));
    const state = isClosed ? BLOCKED : isOpen ? FREE : reported;
    if (house.states[seat] === state) return;
    house.states[seat] = state;
    if (house.known) this.watcher.seatChanged(seat);
  }

  private apply({ seats, areas }: Frame): void {
    const { house, reported } = this;
    if (!house || !reported) return;
    for (const packed of seats) {
      if (packed >>> 2 >= house.count) continue;
      reported[packed >>> 2] = packed & 3;
      this.update(house, packed >>> 2);
    }
    for (let k = 0; k < areas.length; k += 2) house.areaFree[areas[k] ?? 0] = areas[k + 1] ?? 0;
    this.countSoon();
  }

  private countSoon(): void {
    this.counting ??= setTimeout(() => {
      this.counting = undefined;
      if (this.watcher.isMoving()) this.countSoon();
      else this.count();
    }, COUNT_EVERY_MS);
  }
}
