//! What was sold today, reckoned from its orders, and the day's cash according to the ledger.
import { client, given, type Schemas } from '../../api/client';
import { dayKey, money, sum } from '../../i18n/format';

type Order = Pick<Schemas['Order'], 'id' | 'payments' | 'refunds' | 'tickets'>;
/** What of an order counts. */
export type Sale = { tickets: number; desk: boolean; paid: Schemas['Money'][] };
export type Sales = { tickets: number; online: number; desk: number; paid: string; cash: string };

const PAGE = 100;
/** Orders that are younger may still be paid, and are read again. */
const YOUNG_MS = 45 * 60_000;

/** Its valid tickets, and what was paid less what was given back. */
export function saleOf({ payments, refunds, tickets }: Order): Sale {
  const desk = payments.some(({ method, exchange }) => method === 'box_office' && !exchange);
  const back = refunds.map(({ amount }) => ({ ...amount, amount: -amount.amount }));
  const paid = [...payments.map(({ captured }) => captured), ...back];
  return { tickets: tickets.filter(({ state }) => state === 'valid').length, desk, paid };
}
/** The cash that came in less the cash that was paid out, in each currency of a report. */
export const netCash = ({ sections }: Schemas['Report']): Schemas['Money'][] =>
  sections.flatMap(({ currency, money: flows }) => (flows?.methods ?? []).filter(({ method }) => method === 'cash').map((cash) => ({ amount: cash.received - cash.paid_out, currency })));
export function sums(sales: Sale[], cash: Schemas['Money'][] = []): Sales {
  const count = (of: Sale[]) => of.reduce((n, { tickets }) => n + tickets, 0);
  const all = (amounts: Schemas['Money'][]) => [...new Set(amounts.map(({ currency }) => currency))].map((currency) => sum(amounts.filter((one) => one.currency === currency), currency)).filter(({ amount }) => amount).map((one) => money(one, true)).join(' + ');
  const desk = count(sales.filter((sale) => sale.desk));
  return { tickets: count(sales), online: count(sales) - desk, desk, paid: all(sales.flatMap((sale) => sale.paid)), cash: all(cash) };
}

/** Today's sales, read whole at first and from then on only what may have changed. */
export class SalesOfToday {
  private day = 0;
  private read = 0;
  private sales = new Map<string, Sale>();

  async look(withCash = true): Promise<Sales> {
    const [midnight, began] = [new Date().setHours(0, 0, 0, 0), Date.now()];
    if (midnight !== this.day) [this.day, this.read, this.sales] = [midnight, 0, new Map()];
    const from = new Date(Math.max(midnight, this.read - YOUNG_MS)).toISOString();
    let cursor: string | null | undefined;
    do {
      const page = await given(client.GET('/api/v1/orders', { params: { query: { placed_from: from, limit: PAGE, ...(cursor ? { cursor } : {}) } } }));
      // What came from another ticket system today was not sold today, and a gift voucher counts when it is spent.
      for (const order of page.items) if (order.payments[0]?.method !== 'imported' && !order.gift) this.sales.set(order.id, saleOf(order));
      cursor = page.next_cursor;
    } while (cursor);
    this.read = began;
    if (!withCash) return sums([...this.sales.values()]);
    const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
    const report = await given(client.GET('/api/v1/reports', { params: { query: { by: 'channel', from: dayKey(new Date(midnight).toISOString(), zone), time_zone: zone } } }));
    return sums([...this.sales.values()], netCash(report as Schemas['Report']));
  }
}
