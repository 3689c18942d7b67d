// The extras, funds and schemes that can go with the tickets on the desk.
import { untrack } from 'svelte';
import type { Schemas } from '$lib/api/client';
import { dayShort, time } from '$lib/i18n/format';
import { readOnSale, readOpenFunds } from '$admin/catalogue/extras/read-extras';
import { type Offer, oncePerEvent } from '$admin/shared/order-lines/line-form';
import { ticketsIn } from '$admin/shared/desk/places';
import { sumOf } from '$admin/shared/desk/basket';
import type { SaleItem } from '$admin/shared/desk/sale-items.svelte';
import { groupBy } from '$admin/shared/orders/ticket-groups';
import type { Sale } from './sale.svelte';

/** A subscription's extras are sold evening by evening, on its order. */
function datesOf({ hold, showtime: { id, event, starts_at }, title, zone }: SaleItem) {
  const dates = hold.package
    ? hold.package.pass
      ? hold.package.dates
      : []
    : [{ showtime: id, event, starts_at, title, zone }];
  return dates.map((date) => ({ ...date, tickets: ticketsIn(hold) }));
}

/** Create it while a component is initialised. */
export class LinesOffer {
  #funds: Schemas['Fund'][] = $state.raw([]);
  #extras: Record<string, Schemas['OfferedExtra'][]> = $state({});

  constructor(readonly sale: Sale) {
    void readOpenFunds().then(
      (funds) => (this.#funds = funds),
      () => undefined,
    );
    // They are read before seats are found, so that the button is there when the payment appears.
    const performances = $derived(this.#performances.join());
    $effect(() => {
      if (performances) untrack(() => this.refresh());
    });
  }

  get #performances(): string[] {
    const { others, desk } = this.sale;
    const own = desk.subscription
      ? desk.subscription.pass
        ? desk.subscription.dates
        : []
      : [{ showtime: desk.showtime.id }];
    return [...others.flatMap(datesOf), ...own].map(({ showtime }) => showtime);
  }

  /** Reads the stock again. A failure keeps what was known, because tickets can be sold without it. */
  refresh(): void {
    for (const id of this.#performances) {
      readOnSale(id).then(
        (extras) => (this.#extras[id] = extras),
        () => undefined,
      );
    }
  }

  /** Undefined if there is nothing to offer. */
  get current(): Offer | undefined {
    const { items, currency, member } = this.sale;
    const schemes = member.schemes.filter(({ price }) => price?.currency === currency);
    const dates = items.flatMap(datesOf);
    // A pass and a day ticket can be for the same performance.
    const all = groupBy(dates, ({ showtime }) => showtime).map((same) => {
      const [{ showtime: id, event, title, starts_at: at, zone }] = same;
      const name = dates.length > 1 ? `${title}, ${dayShort(at, zone)}, ${time(at, zone)}` : '';
      return { id, event, name, tickets: sumOf(same.map(({ tickets }) => tickets)), extras: this.#extras[id] ?? [] };
    });
    const performances = oncePerEvent(all, this.sale.lines);
    const hasAny = performances.length || this.#funds.length || schemes.length || this.sale.lines.length;
    return hasAny
      ? { currency, performances, funds: this.#funds, schemes, badges: member.standing.badges, hasGift: true }
      : undefined;
  }
}
