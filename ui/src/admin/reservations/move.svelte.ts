// Moving a reservation: the new hold, the server's preview of it, and the request that swaps the two.
import { onDestroy, untrack } from 'svelte';
import { client, given, type Schemas } from '../../api/client';
import { now } from '../../api/now.svelte';
import { type Problem, problemOf } from '../../api/problem';
import { ticketsIn } from '../desk/places';
import { NewHold } from '../exchange/new-hold.svelte';
import { countOf, holdBody } from '../exchange/places';
import { Once } from '../kit/once';
import { namesOf } from '../orders/groups';
import { bodyOf, type Dated, type Deadline, isAhead, movedDeadline } from './deadline';
import { proposePlaces } from './proposal';

type Hold = Schemas['Hold'];

/** Create it while a component is initialised. When that goes, an unused new hold is released. */
export class Move {
  date: Dated | undefined = $state.raw();
  target: NewHold | undefined = $state.raw();
  /** The name of each reserved seat's ticket type. */
  oldTypes: string[] = $state.raw([]);
  deadline: Deadline = $state({ by: 'start', minutes: null, wall: '' });
  problem: Problem | undefined = $state.raw();
  isBusy = $state(false);
  /** Unless the server has refused, the new hold may be the reservation by now, and must not be changed or released. */
  isSent = $state(false);

  #previewed: { hold: Hold; preview: Schemas['ReservationPreview'] } | undefined = $state.raw();
  #once = new Once();

  constructor(readonly old: Schemas['Reservation']) {
    $effect(() => {
      if (this.target?.hold) void untrack(() => this.refresh());
    });
    onDestroy(() => void this.choose());
  }

  get preview(): Schemas['ReservationPreview'] | undefined {
    return this.#previewed?.hold === this.target?.hold ? this.#previewed?.preview : undefined;
  }
  get isReady(): boolean {
    return !!this.preview && !!this.date && isAhead(this.deadline, [this.date], this.date.zone, now());
  }

  async choose(showtime?: Schemas['Showtime']): Promise<void> {
    if (this.isSent) return;
    this.target?.release();
    this.target = this.date = this.problem = undefined;
    if (!showtime) return;
    const { hold, starts_at, minutes_before } = this.old;
    const date = (this.date = { startsAt: showtime.starts_at, zone: showtime.zone ?? 'UTC' });
    const bands = { [showtime.id]: showtime.price_tiers };
    this.oldTypes = hold.places.map((place) => namesOf(bands, { ...place, showtime: showtime.id }).type);
    this.deadline = movedDeadline({ startsAt: starts_at, at: hold.expires_at, minutes: minutes_before }, date, now());
    try {
      const places = await proposePlaces(hold, showtime);
      if (date !== this.date) return;
      this.target = new NewHold(showtime.id, countOf(places) ? holdBody(places) : undefined, ticketsIn(hold));
      if (!countOf(places)) this.problem = { code: 'not-enough-places', status: 409 };
    } catch (error) {
      if (date === this.date) this.problem = problemOf(error);
    }
  }

  async refresh(): Promise<void> {
    const hold = this.target?.hold;
    if (!hold) return;
    this.problem = undefined;
    try {
      // The price does not depend on the deadline, which the clerk may still be typing.
      const body = { ...this.#body(hold), minutes_before: 0 };
      const preview = await given(client.POST('/api/v1/reservations/preview', { body }));
      if (hold === this.target?.hold) this.#previewed = { hold, preview };
    } catch (error) {
      if (hold === this.target?.hold) this.problem = problemOf(error);
    }
  }

  /** Returns nothing if the request failed. */
  async confirm(): Promise<Schemas['Reservation'] | undefined> {
    const hold = this.target?.hold;
    if (!hold || !this.date || !this.isReady || this.isBusy) return undefined;
    const body = { ...this.#body(hold), ...bodyOf(this.deadline, this.date.zone) };
    const isRepeat = this.isSent;
    [this.isBusy, this.isSent, this.problem] = [true, true, undefined];
    try {
      return await this.#once.send((headers) => given(client.POST('/api/v1/reservations', { headers, body })));
    } catch (error) {
      const { status } = (this.problem = problemOf(error));
      if (!isRepeat && status >= 400 && status < 500) [this.isSent, this.#once] = [false, new Once()];
      return undefined;
    } finally {
      this.isBusy = false;
    }
  }

  #body({ id }: Hold): Schemas['ReservationBody'] {
    const { hold, name, email, phone, language, note, customer } = this.old;
    return { hold: id, moves: hold.id, name, email, phone, language, note, customer };
  }
}
