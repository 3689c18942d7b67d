// Moving a reservation: the new hold, the server's preview of it, and the request that swaps the two.
import { onDestroy } from 'svelte';
import { client, given, type Schemas } from '$lib/api/client';
import { now } from '$lib/api/now.svelte';
import { Once } from '$lib/api/idempotency';
import { type Problem, problemOf } from '$lib/api/problem';
import { ticketsIn } from '$admin/shared/desk/places';
import { NewHold } from '$admin/selling/exchanges/new-hold.svelte';
import { countOf, holdBody } from '$admin/selling/exchanges/places';
import { Latest } from '$admin/kit/latest';
import { Query } from '$admin/kit/query.svelte';
import { namesOf } from '$admin/shared/orders/ticket-groups';
import { bodyOf, type Dated, type Deadline, isAhead, movedDeadline } from './deadline';
import { proposePlaces } from './move-proposal';

type Hold = Schemas['Hold'];

/** Create it while a component is initialised. When that goes, an unused new hold is released. */
export class Move {
  date: Dated | undefined = $state.raw();
  target: NewHold | undefined = $state.raw();
  /** The name of each reserved seat's ticket type. */
  oldTypes: string[] = $state.raw([]);
  deadline: Deadline = $state({ by: 'start', minutes: null, wall: '' });
  isBusy = $state(false);
  /** Unless the server has refused, the new hold may be the reservation by now, and must not be changed or released. */
  isSent = $state(false);

  #problem: Problem | undefined = $state.raw();
  readonly #proposal = new Latest();
  readonly #preview = new Query(
    () => this.target?.hold,
    (hold) => {
      this.#problem = undefined;
      // The price does not depend on the deadline, which the clerk may still be typing.
      const body = { ...this.#body(hold), minutes_before: 0 };
      return given(client.POST('/api/v1/reservations/preview', { body }));
    },
  );
  readonly refresh = this.#preview.reload;
  #once = new Once();

  constructor(readonly old: Schemas['Reservation']) {
    onDestroy(() => void this.choose());
  }

  get preview(): Schemas['ReservationPreview'] | undefined {
    return this.#preview.current;
  }
  get problem(): Problem | undefined {
    return this.#problem ?? this.#preview.problem;
  }
  get isReady(): boolean {
    return !!this.preview && !!this.date && isAhead(this.deadline, [this.date], this.date.zone, now());
  }

  async choose(showtime?: Schemas['Showtime']): Promise<void> {
    if (this.isSent) return;
    this.target?.release();
    this.target = this.date = this.#problem = undefined;
    if (!showtime) return this.#proposal.cancel();
    const { hold, starts_at, minutes_before } = this.old;
    const date = (this.date = { startsAt: showtime.starts_at, zone: showtime.zone ?? 'UTC' });
    const bands = { [showtime.id]: showtime.price_tiers };
    this.oldTypes = hold.places.map((place) => namesOf(bands, { ...place, showtime: showtime.id }).type);
    this.deadline = movedDeadline({ startsAt: starts_at, at: hold.expires_at, minutes: minutes_before }, date, now());
    await this.#proposal.run({
      read: () => proposePlaces(hold, showtime),
      onvalue: (places) => {
        this.target = new NewHold(showtime.id, countOf(places) ? holdBody(places) : undefined, ticketsIn(hold));
        if (!countOf(places)) this.#problem = { code: 'not-enough-places', status: 409 };
      },
      onproblem: (problem) => (this.#problem = problem),
    });
  }

  /** Returns nothing if the request failed. */
  async confirm(): Promise<Schemas['Reservation'] | undefined> {
    const hold = this.target?.hold;
    if (!hold || !this.date || !this.isReady || this.isBusy) return undefined;
    const body = { ...this.#body(hold), ...bodyOf(this.deadline, this.date.zone) };
    const isRepeat = this.isSent;
    [this.isBusy, this.isSent, this.#problem] = [true, true, undefined];
    try {
      return await this.#once.send((headers) => given(client.POST('/api/v1/reservations', { headers, body })));
    } catch (error) {
      const { status } = (this.#problem = problemOf(error));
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
