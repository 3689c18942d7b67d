// Keeps one hold in step with the places that the clerk picks for an exchange, or for a reservation that moves.
import { client, given, type Schemas } from '$lib/api/client';
import { type Problem, problemOf } from '$lib/api/problem';
import { extendHold } from '$admin/shared/desk/hold-time';
import { lifting, type Override } from '$admin/shared/desk/overrides';
import { Latest } from '$admin/kit/latest';
import { countOf, holdBody, type Places } from './places';

/** Shared by all performances, so that seats are released before the clerk comes back for them. */
let queue = Promise.resolve();

export class NewHold {
  places: Places = $state.raw({ seats: [], areas: [] });
  /** Undefined unless exactly `places` are held. */
  hold: Schemas['Hold'] | undefined = $state.raw();
  problem: Problem | undefined = $state.raw();
  /** The overrides that the server has asked for, and those that the clerk has ticked. */
  needed: Override[] = $state.raw([]);
  allowed: Override[] = $state([]);
  isProposal = $state(true);

  #id: string | undefined;
  #body: Schemas['HoldBody'] | undefined;
  readonly #latest = new Latest();

  constructor(
    readonly showtime: string,
    proposal: Schemas['HoldBody'] | undefined,
    private readonly oldCount: number,
    private readonly terms?: Pick<Schemas['HoldBody'], 'replaces' | 'customer'>,
  ) {
    this.#body = proposal;
    this.update();
  }

  pick(places: Places): void {
    this.places = places;
    this.isProposal = false;
    this.#body = countOf(places) ? holdBody(places) : undefined;
    this.update();
  }

  propose(places: Places): void {
    this.pick(places);
    this.isProposal = true;
  }

  release(): void {
    this.pick({ seats: [], areas: [] });
  }

  /** The hold has been used or has expired, so there is nothing to change or release. */
  forget(problem?: Problem): void {
    this.#id = this.hold = undefined;
    this.problem = problem;
  }

  /** Gives the clerk the full time again. A hold that cannot be extended keeps its deadline. */
  extend(): void {
    queue = queue.then(() => this.hold && extendHold(this.hold)).catch(() => undefined);
  }

  update(): void {
    const signal = this.#latest.start();
    this.hold = this.problem = undefined;
    queue = queue.then(async () => {
      if (signal.aborted) return;
      try {
        const hold = await this.#sendAsGroupIfNeeded();
        this.#id = hold?.id;
        if (!hold || signal.aborted) return;
        this.hold = hold;
        this.places = { seats: hold.places, areas: hold.areas ?? [] };
      } catch (error) {
        const problem = problemOf(error);
        const override = lifting(problem);
        if (problem.status === 404 || problem.status === 410) this.#id = undefined;
        if (override && !this.needed.includes(override)) this.needed = [...this.needed, override];
        if (!signal.aborted) this.problem = problem;
      }
    });
  }

  /** A group that has its tickets already needs no second approval, unless it grows. */
  async #sendAsGroupIfNeeded(): Promise<Schemas['Hold'] | undefined> {
    try {
      return await this.#send(this.allowed);
    } catch (error) {
      if (lifting(problemOf(error)) !== 'group' || countOf(this.places) > this.oldCount) throw error;
      return this.#send([...this.allowed, 'group']);
    }
  }

  async #send(overrides: Override[]): Promise<Schemas['Hold'] | undefined> {
    const params = this.#id && { path: { hold: this.#id } };
    if (!this.#body) {
      if (params) await given(client.DELETE('/api/v1/holds/{hold}', { params }));
      return undefined;
    }
    const body = { ...this.#body, ...this.terms, overrides };
    if (params) return given(client.PATCH('/api/v1/holds/{hold}', { params, body }));
    return given(
      client.POST('/api/v1/showtimes/{showtime}/holds', { params: { path: { showtime: this.showtime } }, body }),
    );
  }
}
