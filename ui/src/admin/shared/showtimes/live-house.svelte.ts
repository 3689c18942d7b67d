//! The house of a showtime as it is now, for the pages of staff: made, read, followed, counted; the page's map is told of each
//! seat that changes. Deliberately not here: what a page does with a seat.
import { onMount } from 'svelte';
import { client, given, socketNode } from '$lib/api/client';
import { type Problem, problemOf } from '$lib/api/problem';
import { Feed, type Socket, type Status } from '$domain/live-seats/feed';
import { FREE, HELD, House } from '$domain/seat-map/house';
import { tiersOf } from '$domain/seat-map/tiers';
import { readSeats } from '$domain/seat-map/read';
import type SeatMap from '$domain/seat-map/SeatMap.svelte';
import { type Shown, shown } from './programme';

/** Lists and counts follow the map at most so often. */
const COUNT_EVERY_MS = 400;

/** To be made while a page is: it ends with it. */
export class LiveHouse {
  /** The showtime with its event; known a little before the house. */
  of: Shown | undefined = $state.raw();
  house: House | undefined = $state.raw();
  problem: Problem | undefined = $state.raw();
  status: Status = $state('connecting');
  section = $state(0);
  /** Another one each time that the house was counted. */
  version = $state(0);
  /** Bound by the page, if it has one. */
  map: ReturnType<typeof SeatMap> | undefined = $state.raw();
  #counting: ReturnType<typeof setTimeout> | undefined;
  /** The real states of the seats that `showAsFree` was given. */
  #spare = new Map<number, number>();

  /** `begin` names the section to begin with; else it is the first with seats. */
  constructor(showtime: string, begin?: (house: House) => number | undefined) {
    onMount(() => {
      let feed: { stop(): void } | undefined;
      let gone = false;
      (async () => {
        this.of = await this.read(showtime);
        const house = await houseOf(this.of);
        if (gone) return;
        this.section = begin?.(house) ?? house.sections.find((s) => s.seats.length)?.index ?? 0;
        this.house = house;
        feed = this.follow(showtime, house);
      })().catch((error: unknown) => (this.problem = problemOf(error)));
      return () => {
        gone = true;
        feed?.stop();
        clearTimeout(this.#counting);
      };
    });
  }

  /** Shows these held seats as free, instead of those that were given before, so that whoever holds them can choose them. */
  showAsFree(house: House, seats: number[]): void {
    const before = this.#spare;
    if (seats.length === before.size && seats.every((seat) => before.has(seat))) return;
    this.#spare = new Map(seats.map((seat) => [seat, before.get(seat) ?? house.states[seat] ?? HELD]));
    for (const [seat, state] of [...before, ...this.#spare]) this.#set(house, seat, state);
    // Counting before the first snapshot would say that everything is sold out.
    if (house.known) this.#recount(house);
  }

  #set(house: House, seat: number, told: number): void {
    if (this.#spare.has(seat)) this.#spare.set(seat, told);
    const state = told === HELD && this.#spare.has(seat) ? FREE : told;
    if (seat >= house.count || house.states[seat] === state) return;
    house.states[seat] = state;
    this.map?.touch(seat);
  }

  protected read(showtime: string): Promise<Shown> {
    return shown(showtime);
  }

  protected take(house: House, states: Uint8Array): void {
    states.forEach((state, seat) => this.#set(house, seat, state));
    house.known = true;
    this.#recount(house);
  }

  protected follow(showtime: string, house: House): { stop(): void } {
    const set = (seat: number, state: number) => this.#set(house, seat, state);
    const feed = new Feed(showtime, {
      open: (failures) => new WebSocket(`${socketNode(failures)}/api/v1/live`, ['usher.live.v1+binary']) as unknown as Socket,
      snapshot: (index) => readSeats(showtime, house, index),
      onSnapshot: ({ states }) => this.take(house, states),
      onFrame: (frame) => {
        for (const packed of frame.seats) set(packed >>> 2, packed & 3);
        for (let k = 0; k < frame.areas.length; k += 2) house.areaFree[frame.areas[k] as number] = frame.areas[k + 1] as number;
        this.#recount(house);
      },
      onStatus: (status) => (this.status = status),
      onGone: () => void shown(showtime).catch((error: unknown) => (this.problem = problemOf(error))),
    });
    feed.start();
    return feed;
  }

  #recount(house: House): void {
    this.#counting ??= setTimeout(() => {
      this.#counting = undefined;
      if (this.map?.inHand()) return this.#recount(house);
      house.recount(() => true);
      this.version += 1;
      this.map?.recounted();
    }, this.version ? COUNT_EVERY_MS : 0);
  }
}

export async function houseOf({ showtime }: Pick<Shown, 'showtime'>): Promise<House> {
  const geometry = await given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan: showtime.plan ?? '' } } }));
  return new House(geometry, tiersOf(showtime), showtime);
}
