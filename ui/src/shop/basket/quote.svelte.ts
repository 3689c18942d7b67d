//! What the basket, or an order without holds, costs with its promo code and gift vouchers, as the cluster calculates it.
import { client, given, type Schemas } from '$lib/api/client';
import { type Problem, problemOf } from '$lib/api/problem';
import { store, stored, visit } from '$lib/api/storage';
import { keepCodes, keptCodes } from '$shop/payments/codes';
import type { Priced } from '$domain/basket/adjustments';
import type { Line } from './contents.svelte';
import type { WantedLines } from './wanted-lines.svelte';

type Codes = { promo: string; gifts: string[] };
export type Purchase = {
  lines: Line[];
  wanted: Partial<WantedLines> & { adds_to?: string };
  headers: Record<string, string>;
};
export type SummaryRow = Priced & { text: string; when: string; season: Line['season'] };
export const PROMO = 'usher.promo';

/** A refusal that asking again would not change. */
export const isFinal = ({ status }: Problem) => status >= 400 && status < 500 && status !== 429;

export const summaryRows = (lines: Line[]): SummaryRow[] =>
  lines.map(({ tickets, title, show, when, hold, season }) => ({
    text: `${tickets.length} × ${title}`,
    when,
    hold,
    season,
    showtime: show.showtime,
  }));

export class Quote {
  options: Schemas['PaymentOptions'] | undefined = $state.raw();
  /** The performances as they were when `options` was calculated, so that the summary always adds up. */
  rows: SummaryRow[] = $state.raw([]);
  promo = $state('');
  gifts: string[] = $state.raw([]);
  /** The codes that are known to be the buyer's credit, which pays like a gift voucher but is not called one. */
  creditCodes: string[] = $state.raw([]);
  /** Why there is no quote for the present basket. */
  problem: Problem | undefined = $state.raw();
  /** Codes that were taken off because they no longer apply. */
  dropped: string[] = $state.raw([]);
  private quotedFor = $state('');
  private queue: Promise<unknown> = Promise.resolve();

  /** Only the basket's codes outlast the page. */
  constructor(
    private readonly purchase: () => Purchase,
    private readonly isBasket = false,
  ) {
    if (isBasket) [this.promo, this.gifts] = [stored(PROMO, '', visit), keptCodes()];
  }

  /** Changes whenever the price may have. */
  get basis(): string {
    const { lines, wanted } = this.purchase();
    const holds = lines.map(({ hold }) => [hold.id, hold.total, hold.voucher, hold.places, hold.areas, hold.extras]);
    return JSON.stringify([holds, wanted]);
  }

  get usesOnlyCredit(): boolean {
    return this.gifts.every((code) => this.creditCodes.includes(code));
  }

  get isCurrent(): boolean {
    return this.quotedFor === this.basis;
  }

  private enqueue<T>(task: () => Promise<T>): Promise<T> {
    const result = this.queue.then(task);
    this.queue = result;
    return result;
  }

  private async ask({ promo, gifts }: Codes): Promise<Problem | undefined> {
    const { lines, wanted, headers } = this.purchase();
    const [basis, rows, holds] = [this.basis, summaryRows(lines), lines.map(({ hold }) => hold.id)];
    // One gift voucher cannot pay for another.
    const body = { holds, ...wanted, gift_vouchers: wanted.gift ? [] : gifts, voucher: promo || null };
    try {
      this.options = await given(client.POST('/api/v1/payment-options', { headers, body }));
    } catch (error) {
      return problemOf(error);
    }
    [this.promo, this.gifts] = [promo, this.options.gifts.map((gift) => gift.code)];
    [this.quotedFor, this.rows, this.problem] = [basis, rows, undefined];
    if (!this.isBasket) return undefined;
    store(PROMO, promo, visit);
    keepCodes(this.gifts);
    return undefined;
  }

  /** Uses these codes from now on, or says why not and changes nothing. */
  readonly use = (codes: Partial<Codes>): Promise<Problem | undefined> =>
    this.enqueue(() => {
      this.dropped = [];
      return this.ask({ promo: this.promo, gifts: this.gifts, ...codes });
    });

  /** Asks for the present basket, and drops the codes that it is refused with. */
  readonly refresh = (): Promise<void> =>
    this.enqueue(async () => {
      const { promo, gifts } = this;
      this.problem = await this.ask({ promo, gifts });
      if (!this.problem || !isFinal(this.problem) || !(promo || gifts.length)) return;
      this.problem = await this.ask({ promo: '', gifts: [] });
      if (this.problem) return;
      const dropped = promo && (await this.ask({ promo, gifts: [] })) ? [promo] : [];
      for (const gift of gifts)
        if (await this.ask({ promo: this.promo, gifts: [...this.gifts, gift] })) dropped.push(gift);
      this.dropped = dropped;
    });
}

export function forgetCodes(): void {
  visit.set(PROMO);
  keepCodes([]);
}
