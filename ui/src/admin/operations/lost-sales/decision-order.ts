//! Which entries "Restore all" and "Refund all" decide, and in which order. Restoring one can clear the way for another.
import type { BulkDecision, Sale } from '$admin/shared/lost-sales/sales';

/** What has to be restored first. */
export type Wait = 'gift' | 'seats' | 'order' | 'exchange';

export type Plan = {
  decision: BulkDecision;
  planned: Sale[];
  /** By id, for the planned entries that cannot be restored yet. */
  waits: Map<string, Wait>;
  /** How many will stay in the list. */
  skipped: number;
};

export const exchangedOrders = (sales: Sale[]): Set<string> =>
  new Set(sales.flatMap(({ exchange }) => exchange?.order ?? []));

const canFreeSeats = (sale: Sale): boolean =>
  Boolean(sale.exchange ?? (sale.refunds_promised.amount || sale.refunded.amount));

/** Tells what among the planned entries may remove an entry's obstacle. */
function waitsAmong(planned: Sale[]): (sale: Sale) => Wait | undefined {
  const [ids, exchanged, mayFreeSeats] = [
    new Set(planned.map(({ id }) => id)),
    exchangedOrders(planned),
    planned.some(canFreeSeats),
  ];
  return ({ id, kind, obstacle, exchange, refunds_promised: promised }) => {
    if (obstacle === 'gift_voucher_unavailable') return 'gift';
    if (obstacle === 'places_taken' && mayFreeSeats) return 'seats';
    if (obstacle === 'order_missing' && exchange && ids.has(exchange.order)) return 'order';
    if (obstacle === 'earlier_exchange' && exchange && exchanged.has(exchange.order)) return 'exchange';
    return kind === 'refund' && promised.amount && exchanged.has(id) ? 'exchange' : undefined;
  };
}

export function planOf(sales: Sale[], decision: BulkDecision): Plan {
  const waits = new Map<string, Wait>();
  const isPlanned = (sale: Sale) => (decision === 'refund' ? sale.can_refund : !sale.obstacle || waits.has(sale.id));
  for (let before = -1; decision === 'restore' && waits.size > before;) {
    before = waits.size;
    const waitOf = waitsAmong(sales.filter(isPlanned));
    for (const sale of sales.filter((other) => !isPlanned(other))) {
      const wait = waitOf(sale);
      if (wait) waits.set(sale.id, wait);
    }
  }
  const planned = sales.filter(isPlanned);
  // A refund that has been paid is booked along with its order's exchange.
  const exchanged = exchangedOrders(decision === 'restore' ? planned : []);
  const skipped = sales.filter((sale) => !isPlanned(sale) && !(sale.kind === 'refund' && exchanged.has(sale.id)));
  return { decision, planned, waits, skipped: skipped.length };
}

/** Goes through a plan in rounds, until one restores nothing. It never includes an entry that staff have not seen. */
export class Queue {
  readonly #plan: Plan;
  readonly #read: () => Promise<Sale[]>;
  #round: Sale[];
  #mayHaveMore = false;
  /** The entries as they were when they were decided. An order can come up again, with refunds that followed an exchange. */
  readonly #decided = new Map<string, Sale>();

  constructor(plan: Plan, read: () => Promise<Sale[]>) {
    [this.#plan, this.#read] = [plan, read];
    this.#round = plan.planned.filter(({ id }) => !plan.waits.has(id));
  }

  get done(): Sale[] {
    return this.#plan.planned.filter(({ id }) => this.#decided.has(id));
  }

  /** It stays the same until `advance` is called, so that a request that has failed is repeated with its own key. */
  async peek(): Promise<Sale | undefined> {
    if (!this.#round.length && this.#mayHaveMore) {
      const ids = new Set(this.#plan.planned.map(({ id }) => id));
      const hasChanged = (sale: Sale) => JSON.stringify(sale) !== JSON.stringify(this.#decided.get(sale.id));
      this.#round = (await this.#read()).filter((sale) => ids.has(sale.id) && !sale.obstacle && hasChanged(sale));
      this.#mayHaveMore = false;
    }
    return this.#round[0];
  }

  advance(wasDecided: boolean): void {
    const sale = this.#round.shift();
    if (!sale || !wasDecided) return;
    this.#decided.set(sale.id, sale);
    this.#mayHaveMore = this.#plan.decision === 'restore';
  }
}
