//! What the page works out from a report: its columns, the bars of its chart, attendance, and whether the money adds up.
import type { Schemas } from '$lib/api/client';
import { addDays, daysBetween } from '$admin/kit/time/wall';

export type Report = Schemas['Report'];
export type Section = Report['sections'][number];
export type Row = Section['rows'][number];
export type Figures = Section['total'];
export type MoneyReport = NonNullable<Section['money']>;

const COUNTS = ['tickets', 'free', 'returned', 'exchanged_in', 'exchanged_out'] as const;
const AMOUNTS = ['sold', 'refunded', 'exchanged', 'written_off', 'takings', 'online', 'fees', 'extras', 'memberships', 'discounts', 'imported', 'taxed_gift_vouchers', 'tax', 'levies', 'net', 'donations'] as const;
export type Column = (typeof COUNTS | typeof AMOUNTS)[number];
const ALWAYS: Column[] = ['tickets', 'takings', 'tax', 'net'];
/** These lead from sales to takings, and on to the net amount. The others go into a second table, to fit a laptop. */
export const MAIN: Column[] = [...ALWAYS, 'returned', 'sold', 'refunded', 'exchanged', 'written_off', 'imported', 'taxed_gift_vouchers', 'levies', 'donations'];
/** Longer stretches are drawn without their empty days. */
const MOST_DAYS = 731;

export const isCount = (column: Column): boolean => COUNTS.some((one) => one === column);

/** Columns with nothing in them are left out, and so are sales where they would only repeat the takings. */
export function columnsOf(rows: Pick<Row, 'figures'>[]): Column[] {
  const isUsed = (column: Column) => rows.some(({ figures }) => (column === 'sold' ? figures.refunded || figures.exchanged || figures.written_off : figures[column]));
  return [...COUNTS, ...AMOUNTS].filter((column) => ALWAYS.includes(column) || isUsed(column));
}

/** Every day from the first to the last of `days`, so that quiet days show as gaps in the chart. */
export function everyDay(days: string[]): string[] {
  const sorted = days.filter(Boolean).sort();
  const [first = '', last = ''] = [sorted[0], sorted.at(-1)];
  const span = daysBetween(first, last) + 1;
  return span <= MOST_DAYS ? Array.from({ length: span }, (_, i) => addDays(first, i)) : sorted;
}

/** Where the two parts of a bar begin and end. A part with the opposite sign starts again from zero. */
export function stacked(first: number, second: number): [[number, number], [number, number]] {
  const base = first * second > 0 ? first : 0;
  return [[0, first], [base, base + second]];
}

/** Unknown before the show, and if no tickets were scanned at all. */
export function noShows({ house, starts_at }: Pick<Row, 'house' | 'starts_at'>, now: number): number | undefined {
  return house?.admitted && Date.parse(starts_at ?? '') <= now ? Math.max(0, house.sold - house.admitted) : undefined;
}

/** The steps from the takings to the money that changed hands. */
export function reconcile(total: Figures, money: MoneyReport) {
  const steps = ([
    ['imported', -total.imported],
    ['donations', total.donations ?? 0],
    ['losses', -money.losses],
    ['rounding', money.rounding],
    ['refunds', money.refunds_due],
    ['gifts', money.gift_vouchers],
    ['invoices', -money.unpaid_invoices],
  ] as const).filter(([, by]) => by);
  return {
    steps,
    received: money.methods.reduce((sum, one) => sum + one.received - one.paid_out, money.chargebacks),
    expected: steps.reduce((sum, [, by]) => sum + by, total.takings),
  };
}

/** What cashing up found. The books can add up even so, because they count what was recorded. */
export function tillDifferences(money: Pick<MoneyReport, 'differences' | 'card_differences'>): { kind: 'differences' | 'card_differences'; by: number }[] {
  return (['differences', 'card_differences'] as const).map((kind) => ({ kind, by: money[kind] })).filter(({ by }) => by);
}
