// What one seller's basket is offered and has chosen beside tickets, and the components for that, once they are needed.
import type { Problem } from '$lib/api/problem';
import type { Shortfall } from '$shop/order-lines/buying/shortfall';
import { Offers } from '$shop/order-lines/offers.svelte';
import type { Line } from './contents.svelte';
import { isEmpty, Wanted, type WantedLines } from './wanted-lines.svelte';

const datesOf = (lines: Line[]) => lines.flatMap(({ hold }) => hold.package?.dates ?? []);

export class MoreThanSeats {
  readonly offers = new Offers();
  readonly wanted: Wanted;
  parts: typeof import('$shop/order-lines/buying/basket-parts') | undefined = $state.raw();
  /** Whether it is known what is offered, as far as that could be read. */
  isLoaded = $state(false);

  constructor(
    seller: string,
    private readonly organization: string,
  ) {
    this.wanted = new Wanted(seller);
  }

  /** Call this whenever the holds have changed. `lines` include those that have lapsed, which may come back. */
  async load(lines: Line[]): Promise<void> {
    const { offers, wanted } = this;
    wanted.keepFor(datesOf(lines.filter(({ isRemoved }) => !isRemoved)).map(({ showtime }) => showtime));
    const showtimes = lines.filter(({ isActive }) => isActive).flatMap((line) => line.showtimes);
    if (!showtimes.length) return;
    await Promise.all([
      offers.funds ?? offers.loadFunds(this.organization),
      ...showtimes.map((id) => offers.loadExtras(id)),
    ]);
    const isOffered = offers.funds?.length || showtimes.some((id) => offers.extras[id]?.length);
    if (isOffered || !isEmpty(wanted.lines) || lines.some(({ hold }) => hold.extras?.length)) await this.loadParts();
    this.isLoaded = true;
  }

  async loadParts(): Promise<void> {
    this.parts ??= await import('$shop/order-lines/buying/basket-parts').catch(() => undefined);
  }

  /** What is sent with an order of these holds. */
  linesFor(lines: Line[]): WantedLines {
    const [all, dates] = [this.wanted.lines, datesOf(lines)];
    const extras = all.extras.filter((extra) => dates.some(({ showtime }) => showtime === extra.showtime));
    const schemes = lines.flatMap(({ hold }) => hold.joining ?? []);
    const memberships = schemes.filter((scheme, at) => schemes.indexOf(scheme) === at).map((scheme) => ({ scheme }));
    return { ...all, extras, memberships };
  }

  async explain(problem: Problem, active: Line[]): Promise<Shortfall | undefined> {
    const lines = this.linesFor(active);
    if (isEmpty(lines)) return undefined;
    await this.loadParts();
    const ticketsAt = (id: string) => datesOf(active).find(({ showtime }) => showtime === id)?.places.length ?? 0;
    return this.parts?.findShortfall(this.offers, { problem, lines, organization: this.organization, ticketsAt });
  }
}
