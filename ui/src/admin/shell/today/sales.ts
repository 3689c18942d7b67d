//! What was sold today: from the ledger, or from the day's orders for staff who may not read reports.
import { client, given, type Schemas } from '$lib/api/client';
import { now } from '$lib/api/now.svelte';
import { money, sum } from '$lib/i18n/format';
import { houseZone, startOf, today } from '$admin/kit/time/days';
import { readReport } from '$admin/reports/takings/reading';
import { sumOf } from '$admin/reports/sales/glance';

type Order = Pick<Schemas['Order'], 'id' | 'payments' | 'refunds' | 'tickets'>;
/** What of an order counts. */
export type Sale = { tickets: number; desk: boolean; paid: Schemas['Money'][] };
export type Sales = { tickets: number; online: number; returned?: number; paid: string; cash: string; elsewhere?: string };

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
const all = (amounts: Schemas['Money'][]) => [...new Set(amounts.map(({ currency }) => currency))].map((currency) => sum(amounts.filter((one) => one.currency === currency), currency)).filter(({ amount }) => amount).map((one) => money(one, true)).join(' + ');
export function sums(sales: Sale[]): Sales {
  const count = (of: Sale[]) => of.reduce((n, { tickets }) => n + tickets, 0);
  const desk = count(sales.filter((sale) => sale.desk));
  return { tickets: count(sales), online: count(sales) - desk, paid: all(sales.flatMap((sale) => sale.paid)), cash: '' };
}
/** The figures of a report by channel, added up as the Sales page does so that both pages agree. */
export function reported(report: Schemas['Report']): Sales {
  const day = sumOf(report.sections);
  const online = sumOf(report.sections, (key) => key === 'online').tickets;
  const takings = report.sections.map(({ currency }) => ({ amount: day.takings(currency), currency }));
  const imported = sumOf(report.sections, (key) => key === 'elsewhere');
  const elsewhere = all(report.sections.map(({ currency }) => ({ amount: imported.takings(currency), currency })));
  return { tickets: day.tickets, online, returned: day.returned, paid: all(takings), cash: all(netCash(report)), elsewhere: elsewhere || undefined };
}

/** Today's sales, read whole at first and from then on only what may have changed. */
export class SalesOfToday {
  private day = 0;
  private read = 0;
  private sales = new Map<string, Sale>();

  async look(readsReports: boolean): Promise<Sales> {
    if (readsReports) {
      return reported(await readReport({ by: 'channel', from: today(), until: today(), time_zone: houseZone }));
    }
    const [midnight, began] = [Date.parse(startOf(today())), now()];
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
    return sums([...this.sales.values()]);
  }
}
