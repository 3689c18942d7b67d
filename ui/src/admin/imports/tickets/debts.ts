// Works out what is still owed, from a line's status, the amount that it owes or the amount that was paid so far.
import { digitsOf } from '$lib/i18n/format';
import type { Column, Entry } from '$admin/shared/spreadsheets/columns';
import { paidOf } from './pricing';
import { grouped } from './shows';

export type OwedFor = 'line' | 'order';

const AMOUNTS = ['owes', 'paid_so_far'] as const;
const isAboveZero = (text: string) => /[1-9]/.test(text);
/** Only the number of decimals matters here, so a file that names no currency counts in hundredths. */
const currencyOf = ({ currency }: Entry) => currency || 'EUR';
const amountIn = (entry: Entry, column: Column) => paidOf(entry[column], currencyOf(entry)) ?? NaN;
const textOf = (amount: number, entry: Entry) => String(amount / 10 ** digitsOf(currencyOf(entry)));
const sum = (numbers: number[]) => numbers.reduce((total, n) => total + n, 0);
/** NaN if a price is missing or unreadable. */
const costOf = (lines: Entry[]) => Math.round(sum(lines.map((of) => (amountIn(of, 'price') * of.count) / of.covers)));

/** Without order numbers, the server makes one order for each customer. */
function groupsOf(tickets: Entry[], owedFor: OwedFor) {
  const orderOf = (of: Entry) => of.order || of.email.toLowerCase() || `${of.first_name} ${of.name}`.trim();
  return [...grouped(tickets, (of) => (owedFor === 'order' && orderOf(of)) || `\n${of.line}`).values()];
}

/** An amount that the lines repeat counts once. */
function totalOf(lines: Entry[], column: Column): number {
  const amounts = lines.map((of) => (of[column] ? amountIn(of, column) : 0)).filter((amount) => amount !== 0);
  return new Set(amounts).size === 1 ? (amounts[0] ?? 0) : sum(amounts);
}

/** Whether the amounts are a line's or an order's. Undefined if staff have to say, because the sums would differ. */
export function owedForIn(tickets: Entry[], heading: string): OwedFor | undefined {
  if (/^(order|booking|bestell|sipariş)/i.test(heading)) return 'order';
  const amounts = groupsOf(tickets, 'order')
    .filter((lines) => lines.length > 1)
    .flatMap((lines) => AMOUNTS.map((column) => ({ column, texts: lines.map((of) => of[column]).filter(isAboveZero) })))
    .filter(({ texts }) => texts.length);
  if (!amounts.length || amounts.some(({ texts }) => new Set(texts).size > 1)) return 'line';
  return amounts.every(({ column, texts }) => column === 'owes' && texts.length === 1) ? 'order' : undefined;
}

/** Where a file says both what was paid and what is owed, their sum is the price, whatever the tickets are listed at. */
export function withWholePrices(tickets: Entry[], owedFor: OwedFor, columns: (Column | '')[]): Entry[] {
  if (!columns.includes('paid_so_far') || (columns.includes('price') && !columns.includes('owes'))) return tickets;
  return groupsOf(tickets, owedFor).flatMap((lines) => {
    const whole = sum(AMOUNTS.map((column) => totalOf(lines, column)));
    const isKnown = lines.some((of) => of.paid_so_far || (!of.price && of.owes));
    if (!isKnown || whole === costOf(lines)) return lines;
    const covers = sum(lines.map(({ count }) => count || 1));
    // The server reports the cell that cannot be read.
    return lines.map((of) => ({ ...of, covers, price: Number.isNaN(whole) ? of.paid_so_far : textOf(whole, of) }));
  });
}

/** What these lines owe together, or a cell that cannot be read. Undefined if only their statuses tell. */
function owedBy(lines: [Entry, ...Entry[]], columns: (Column | '')[]): number | string | undefined {
  const column = columns.includes('owes') ? 'owes' : 'paid_so_far';
  const filled = lines.filter((of) => of[column]);
  const unreadable = filled.find((of) => Number.isNaN(amountIn(of, column)));
  if (unreadable) return unreadable[column];
  if (!filled.length && (column === 'owes' || lines.some(({ status }) => status))) return undefined;
  if (column === 'owes') return totalOf(lines, column);
  const rest = costOf(lines) - totalOf(lines, column);
  return Number.isNaN(rest) ? undefined : Math.max(0, rest);
}

/** The tickets with their debts as the server takes them. An amount counts before a status. */
export function withDebts(tickets: Entry[], owedFor: OwedFor, columns: (Column | '')[]): Entry[] {
  if (!AMOUNTS.some((column) => columns.includes(column))) return tickets;
  return groupsOf(tickets, owedFor).flatMap((lines) => {
    const owed = owedBy(lines, columns);
    if (owed === undefined) return lines;
    // The server reports an order whose lines disagree.
    if (new Set(lines.map(({ owes }) => owes).filter(isAboveZero)).size > 1) {
      return lines.map((of) => ({ ...of, owesForOrder: true }));
    }
    function owesOf(entry: Entry, nth: number): string {
      if (typeof owed !== 'number') return owed ?? '';
      // A line with several seats has become one entry for each, and they share its debt.
      const share = owedFor === 'order' ? owed : Math.floor((owed + lines.length - 1 - nth) / lines.length);
      return share ? textOf(share, entry) : '';
    }
    return lines.map((of, nth): Entry => ({
      ...of,
      meaning: 'sold',
      owes: owesOf(of, nth),
      owesForOrder: owedFor === 'order',
    }));
  });
}

/** Whether less was paid for a ticket than the amount in another of its cells. */
export function isPaidLess(ticket: Entry, cell: string, isPerTicket: boolean): boolean {
  const due = amountIn({ ...ticket, price: cell }, 'price') * (isPerTicket ? ticket.count : 1);
  return (ticket.price ? amountIn(ticket, 'price') : 0) < due;
}
