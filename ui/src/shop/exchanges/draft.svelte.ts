// An exchange that is not confirmed yet: which tickets go, and the hold of the new places. It survives a reload.
import { client, given, type Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { holdToken, queueTicket } from '$lib/api/kept';
import { Once } from '$lib/api/idempotency';
import { problemOf } from '$lib/api/problem';
import { store, stored, visit } from '$lib/api/storage';

type Access = { hold: string; token: string };
type Saved = { unticked: string[]; access?: Access };

const request = ({ hold, token }: Access) => ({ params: { path: { hold } }, headers: holdToken(token) });

export class Draft {
  /** The tickets that the buyer keeps as they are. */
  unticked: string[] = $state.raw([]);
  hold: Schemas['Hold'] | undefined = $state.raw();
  private access: Access | undefined;
  readonly once = new Once();
  /** Resolves once the seats that were last given up can be proposed again. */
  released: Promise<unknown> = Promise.resolve();
  isClosed = false;

  constructor(
    readonly order: string,
    private readonly orderToken: string,
  ) {}

  get headers(): Record<string, string> {
    return holdToken([this.orderToken, this.access?.token].filter(Boolean).join(','));
  }

  async restore(): Promise<void> {
    const saved = stored<Saved>(`usher.exchange.${this.order}`, { unticked: [] }, visit);
    [this.unticked, this.access] = [saved.unticked, saved.access];
    if (!this.access) return;
    const hold = await given(client.GET('/api/v1/holds/{hold}', request(this.access))).catch(() => undefined);
    if (hold?.state === 'active') this.hold = hold;
    else this.release();
  }

  private save(): void {
    store(`usher.exchange.${this.order}`, { unticked: this.unticked, access: this.access } satisfies Saved, visit);
  }

  tick(ticket: string, isTicked: boolean): void {
    this.unticked = isTicked ? this.unticked.filter((id) => id !== ticket) : [...this.unticked, ticket];
    this.save();
  }

  /** Changes the hold if there is one, so that a refusal does not cost the seats that it has. */
  async holdPlaces(showtime: string, places: Schemas['HoldBody'], old: { id: string }[]): Promise<void> {
    const body = { ...places, replaces: { order: this.order, tickets: old.map(({ id }) => id) } };
    const { access, hold } = this;
    if (access && hold?.showtime === showtime && Date.parse(hold.expires_at) > cluster.now()) {
      const headers = { ...holdToken(access.token), ...queueTicket(showtime) };
      const changed = await given(client.PATCH('/api/v1/holds/{hold}', { ...request(access), headers, body }));
      if (this.access === access) this.hold = changed;
      return;
    }
    await this.released;
    const placed = await this.once.send((key) => placeHold(showtime, body, key), [showtime, body]);
    this.release();
    [this.hold, this.access] = [placed, { hold: placed.id, token: placed.token ?? '' }];
    this.save();
    if (this.isClosed) this.release();
  }

  /** If this fails, the hold runs out by itself. */
  release(): void {
    if (this.access) this.released = client.DELETE('/api/v1/holds/{hold}', request(this.access)).catch(() => undefined);
    this.hold = this.access = undefined;
    this.save();
  }

  /** The hold now belongs to the exchange, and must not be released. */
  confirmed(): void {
    this.access = undefined;
    visit.set(`usher.exchange.${this.order}`);
  }

  close(): void {
    this.isClosed = true;
    this.release();
  }
}

function placeHold(showtime: string, body: Schemas['HoldBody'], key: Record<string, string>): Promise<Schemas['Hold']> {
  const ask = (proof = {}) => {
    const headers = { ...key, ...queueTicket(showtime), ...proof };
    return given(client.POST('/api/v1/showtimes/{showtime}/holds', { params: { path: { showtime } }, headers, body }));
  };
  return ask().catch(async (error: unknown) => {
    if (problemOf(error).code !== 'proof-required') throw error;
    return (await import('$domain/queue/proof')).withProof(error, ask);
  });
}
