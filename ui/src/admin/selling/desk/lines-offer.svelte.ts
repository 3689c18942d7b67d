// The extras, funds and schemes that can go with the tickets on the desk.
import { untrack } from 'svelte';
import type { Schemas } from '$lib/api/client';
import { dayShort, time } from '$lib/i18n/format';
import { readOnSale, readOpenFunds } from '$admin/catalogue/extras/read-extras';
import type { Offer } from '$admin/shared/order-lines/line-form';
import { ticketsIn } from '$admin/shared/desk/places';
import type { Sale } from './sale.svelte';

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
    const ids = others.filter(({ hold }) => !hold.package).map(({ showtime }) => showtime.id);
    return desk.subscription ? ids : [...ids, desk.showtime.id];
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
    const performances = items
      .map(({ hold, showtime: { id, starts_at: at }, title, zone }) => ({
        id,
        name: items.length > 1 ? `${title}, ${dayShort(at, zone)}, ${time(at, zone)}` : '',
        tickets: ticketsIn(hold),
        extras: this.#extras[id] ?? [],
      }))
      .filter(({ extras }) => extras.length);
    const hasAny = performances.length || this.#funds.length || schemes.length || this.sale.lines.length;
    return hasAny
      ? { currency, performances, funds: this.#funds, schemes, badges: member.standing.badges, hasGift: true }
      : undefined;
  }
}
