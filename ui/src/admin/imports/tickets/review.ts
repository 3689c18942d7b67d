//! Decides which lines of a file are sold tickets, and lists everything that is left out or that staff have to decide.
import type { Sheet } from '$admin/shared/spreadsheets/sheets';
import type { Line } from '$admin/shared/spreadsheets/table';
import { type Column, type Entry, isTicket, MEANT } from '$admin/shared/spreadsheets/columns';
import { amountKindOf, isReceivedHeading, suspectedColumn } from '$admin/shared/spreadsheets/headings';
import {
  mayRepeatQuantity,
  oneForEachSeat,
  type PriceFor,
  readingsOfPrice,
  withPricesFor,
} from '$admin/shared/spreadsheets/quantities';
import { isPaidLess, type OwedFor, owedForIn, withDebts, withWholePrices } from './debts';
import { grouped } from './shows';
import type { Meaning } from '$admin/shared/spreadsheets/statuses';

export const MARKS = ['hidden', 'struck'] as const;

export type Decided = Exclude<Meaning, 'unknown'>;

export type Answers = {
  statuses?: Record<string, Decided>;
  /** Whether hidden lines, and those that are struck through, are imported. */
  hidden?: boolean;
  struck?: boolean;
  priceFor?: PriceFor;
  quantityFor?: 'line' | 'order';
  owedFor?: OwedFor;
  /** Whoever paid less than the price had a discount, and owes nothing. */
  isDiscount?: boolean;
  /** Whether the file has names, once staff have been asked for their column. */
  hasNames?: boolean;
  /** The columns that staff have chosen to leave out, from 0. */
  ignored?: number[];
};

type Table = Pick<Sheet, 'lines' | 'hiddenColumns' | 'isCut'> & {
  header: number;
  columns: (Column | '')[];
  entries: Entry[];
};

/** `answer` is undefined until staff have said what an unknown status means. */
export type StatusGroup = { status: string; meaning: Meaning; lines: number[]; answer: Decided | undefined };
export type IgnoredColumn = { at: number; heading: string; suspected: Column | undefined };

/** A spreadsheet's name for a column: A for 0, AA for 26. */
export const letterOf = (at: number): string =>
  (at >= 26 ? letterOf(Math.floor(at / 26) - 1) : '') + String.fromCharCode(65 + (at % 26));

/** Such as `2–4, 9`. */
export function rangesOf(lines: number[]): string {
  const ranges: [number, number][] = [];
  for (const line of [...new Set(lines)].sort((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last?.[1] === line - 1) last[1] = line;
    else ranges.push([line, line]);
  }
  return ranges.map(([from, to]) => (from === to ? from : `${from}–${to}`)).join(', ');
}

function ignoredColumns(names: string[], rows: Line[], columns: (Column | '')[]): IgnoredColumn[] {
  const width = rows.reduce((most, { cells }) => Math.max(most, cells.length), names.length);
  const used = new Set(columns);
  return Array.from({ length: width }, (_, at) => at).flatMap((at) => {
    if (columns[at]) return [];
    const heading = names[at] ?? '';
    const values = [...new Set(rows.map(({ cells }) => cells[at] ?? ''))].filter(Boolean);
    const suspected = suspectedColumn(heading, values, used, MEANT);
    return heading || values.length ? [{ at, heading, suspected }] : [];
  });
}

/** Lines with a cell that seems to have further lines of the table in it, as after a quotation mark that is not closed. */
function swallowing(names: string[], rows: Line[]): number[] {
  const isRow = (text: string) => [',', ';', '\t', '|'].some((mark) => text.split(mark).length >= names.length);
  const hasRows = (cell: string) =>
    /[\r\n]/.test(cell) &&
    cell
      .split(/[\r\n]/)
      .slice(1)
      .some(isRow);
  return names.length < 2 ? [] : rows.filter(({ cells }) => cells.some(hasRows)).map(({ line }) => line);
}

/** A column with prices above what was paid, and the lines where they are. The rest is a discount or a debt. */
function shortfallOf(ignored: IgnoredColumn[], rows: Line[], tickets: Entry[]) {
  const cells = new Map(rows.map(({ line, cells }) => [line, cells]));
  for (const { at, heading } of ignored) {
    const kind = !isReceivedHeading(heading) && amountKindOf(heading);
    if (!kind) continue;
    const isPerTicket = kind === 'ticket' || kind === 'price';
    const short = tickets.filter((of) => isPaidLess(of, cells.get(of.line)?.[at] ?? '', isPerTicket));
    if (short.length) return { at, heading, lines: short.map(({ line }) => line) };
  }
  return undefined;
}

/** Makes a status unknown where the other lines cast doubt on it. */
function withDoubts(tickets: Entry[], hasStatusColumn: boolean): Entry[] {
  const expectsStatus = hasStatusColumn && tickets.some(({ status }) => status);
  const unsold = new Map(tickets.filter((of) => of.code && of.meaning === 'unsold').map((of) => [of.code, of.status]));
  return tickets.map((entry) => {
    if (expectsStatus && !entry.status) return { ...entry, meaning: 'unknown' };
    // A list of transactions has one line for the sale of a ticket, and another for its refund.
    const other = ['sold', 'unpaid'].includes(entry.meaning) && unsold.get(entry.code);
    return other ? { ...entry, status: [entry.status, other].filter(Boolean).join(' + '), meaning: 'unknown' } : entry;
  });
}

function statusGroups(entries: Entry[], answers: Answers): StatusGroup[] {
  const withStatus = entries.filter(({ status, meaning }) => status || meaning !== 'sold');
  const answered = new Map(Object.entries(answers.statuses ?? {}));
  return [...grouped(withStatus, ({ status }) => status)].map(([status, same]) => {
    const [{ meaning }] = same;
    const answer = answered.get(status) ?? (meaning === 'unknown' ? undefined : meaning);
    return { status, meaning, lines: same.map(({ line }) => line), answer };
  });
}

/** The tickets with their quantities and prices as the file or staff say, and what may be asked about them. */
function withAmounts(tickets: Entry[], priceHeading: string | undefined, answers: Answers) {
  const asksQuantity = mayRepeatQuantity(tickets);
  const counted =
    asksQuantity && answers.quantityFor === 'order' ? tickets.map((of) => ({ ...of, count: 1 })) : tickets;
  const readings = readingsOfPrice(counted, priceHeading === undefined ? 'ticket' : amountKindOf(priceHeading));
  const priceFor = answers.priceFor ?? (readings.length > 1 ? undefined : readings[0]);
  const hasGroups = counted.some(({ count }) => count > 1);
  const showsPrice = priceHeading !== undefined && (hasGroups || readings.length > 1 || readings[0] === 'order');
  return { tickets: withPricesFor(counted, priceFor ?? readings[0]), asksQuantity, priceFor, showsPrice };
}

export function reviewOf({ lines, header, columns, entries, hiddenColumns = [], isCut }: Table, answers: Answers) {
  const names = lines.find(({ line }) => line === header)?.cells ?? [];
  const read = new Set(entries.map(({ line }) => line));
  const rows = lines.filter(({ line }) => read.has(line));
  const skipped = lines.filter(({ line }) => line !== header && !read.has(line));
  const marked = MARKS.map((mark) => ({ mark, lines: rows.filter((row) => row[mark]).map(({ line }) => line) }));
  const marks = marked.filter(({ lines }) => lines.length);
  const unwanted = new Set(marks.flatMap(({ mark, lines }) => (answers[mark] ? [] : lines)));

  const priceHeading = columns.includes('price') ? (names[columns.indexOf('price')] ?? '') : undefined;
  // An order's total is also for those of its tickets that are left out, so it is shared first.
  const { tickets, ...amounts } = withAmounts(entries.filter(isTicket), priceHeading, answers);
  const owedHeading = names[columns.indexOf(columns.includes('owes') ? 'owes' : 'paid_so_far')] ?? '';
  const evident = owedForIn(tickets, owedHeading);
  const owedFor = evident ?? answers.owedFor ?? 'line';
  const dates = entries.filter((entry) => !isTicket(entry));
  const wanted = [
    ...withDoubts(withWholePrices(tickets, owedFor, columns), columns.includes('status')),
    // The status of a date without tickets, such as "On sale", only matters if it rules the date out.
    ...dates.map((date): Entry => (date.meaning === 'unsold' ? date : { ...date, status: '', meaning: 'sold' })),
  ].filter(({ line }) => !unwanted.has(line));
  const statuses = statusGroups(wanted, answers);
  const linesWith = (...meanings: (Decided | undefined)[]) =>
    new Set(statuses.flatMap(({ answer, lines }) => (meanings.includes(answer) ? lines : [])));
  const [leftOut, unpaid] = [linesWith('unsold', undefined), linesWith('unpaid')];
  const isReceived = isReceivedHeading(priceHeading ?? '');
  function decided(entry: Entry): Entry {
    if (!unpaid.has(entry.line)) return { ...entry, meaning: 'sold' };
    // That nothing has been paid yet does not make a ticket free.
    return { ...entry, meaning: 'unpaid', price: isReceived && !/[1-9]/.test(entry.price) ? '' : entry.price };
  }
  const kept = wanted.filter(({ line }) => !leftOut.has(line)).map(decided);
  const sold = withDebts(kept.flatMap(oneForEachSeat), owedFor, columns);
  sold.sort((a, b) => a.line - b.line);

  const ignored = ignoredColumns(names, rows, columns);
  const suspects = ignored.filter(({ at, suspected }) => suspected && !answers.ignored?.includes(at));
  const shortfall = isReceived
    ? shortfallOf(
        ignored,
        rows,
        tickets.filter(({ line }) => !leftOut.has(line)),
      )
    : undefined;
  const swallowed = swallowing(names, lines);
  const sharedCodes = sold.filter(({ sharesCode }) => sharesCode).map(({ line }) => line);
  const hidden = hiddenColumns.filter((at) => columns[at]).map((at) => names[at] || letterOf(at));
  const open =
    suspects.length +
    statuses.filter(({ answer }) => !answer).length +
    marks.filter(({ mark }) => answers[mark] === undefined).length +
    Number(amounts.asksQuantity && !answers.quantityFor) +
    Number(!amounts.priceFor) +
    Number(!evident && !answers.owedFor) +
    Number(!!shortfall && !answers.isDiscount);
  const omissions = ignored.length + skipped.length + leftOut.size + unwanted.size + swallowed.length;
  return {
    ...amounts,
    sold,
    statuses,
    marks,
    ignored,
    suspects,
    skipped,
    swallowed,
    sharedCodes,
    shortfall,
    owedHeading,
    asksOwedFor: !evident,
    isCut,
    priceHeading,
    /** The headings of hidden columns that are read. */
    hiddenColumns: hidden,
    /** Whether each line is taken for one ticket, although nothing in the file says so. */
    assumesOne: tickets.length > 0 && !columns.some((of) => ['quantity', 'code', 'seat', 'place'].includes(of)),
    /** The number of questions that staff have yet to answer. */
    open,
    /** Whether everything in the sheet is imported. */
    isWhole: !open && !omissions && !sharedCodes.length && !isCut,
  };
}
