// The seats that a line names, such as "Stalls A 7-8", or row "A" with "7, 8".
import type { House } from '$domain/seat-map/house';
import { fold } from '$admin/kit/fold';

export type Cells = Record<'place' | 'section' | 'row' | 'seat', string>;
export type Place = Partial<Cells>;
/** `seats` are the numbers in the order in which people sit. */
export type PlanRow = { section: string; row: string; seats: string[] };

/** No party is that large, so a longer range is something else, such as a season. */
export const PARTY_MAX = 40;
const LABELS = /\b(rows?|seats?|reihe|platz|plätze|sitze?|nr|no|sıra|sira|koltuk)(?!\p{L})[.:]?/giu;
const BETWEEN_SEATS = /\s*(?:[,;+&/\n]|\s(?:and|und|u\.|ve)\s)\s*/i;
const RANGE = /^(\d+)\s*(?:[-–—]|to|bis)\s*(\d+)$/i;
/** Excel turns "7-8" into a date, which it saves as a number of five digits, as "07. Aug" or as "8-Jul". */
const DATE = /^(\d{5}|\d{1,2}[-. ]+\p{L}{3}|\p{L}{3}[-. ]+\d\d|\d{1,4}([./-])\d\d\2\d{4}|\d{4}-\d\d-\d\d.*)$/u;

export const rowsIn = ({ sections, numbers }: House): PlanRow[] =>
  sections.flatMap(({ name, rows }) =>
    rows.map(({ label, seats }) => ({ section: name, row: label, seats: seats.map((seat) => numbers[seat] ?? '') })),
  );

const wordsOf = (text: string) => [...text.matchAll(/[\p{L}\p{M}]+|\d+/gu)];
const plain = (word: string) => fold(word).replace(/^0+(?=\d)/, '');
const keyOf = (text: string) =>
  wordsOf(text.replace(LABELS, ' '))
    .map(([word]) => plain(word))
    .join(' ');
const withoutZeros = (text: string) => text.replace(/^(\d+)[.,]0$/, '$1');

/** Some halls have the odd numbers on one side, where 7–11 means three seats. */
function expanded(piece: string, seats: string[]): string[] {
  const own = (number: string) => seats.find((seat) => plain(seat) === plain(number));
  const [, first = '', last = ''] = (!own(piece) && RANGE.exec(piece)) || [];
  if (!first) return /^\d+( \d+)+$/.test(piece) ? piece.split(' ') : [own(piece) ?? piece];
  const [low = 0, high = 0] = [Number(first), Number(last)].sort((a, b) => a - b);
  if (high - low >= PARTY_MAX) return [piece];
  const numbers = Array.from({ length: high - low + 1 }, (_, n) => String(low + n));
  const [from = -1, to = -1] = [first, last].map((end) => seats.indexOf(own(end) ?? '')).sort((a, b) => a - b);
  return from < 0
    ? numbers
    : numbers.flatMap((number) => own(number) ?? []).filter((seat) => seats.slice(from, to + 1).includes(seat));
}

/** A German spreadsheet takes "7,8" for a decimal number, and saves it as 7.8. */
function withoutDecimal(text: string): string {
  const [, first, second] = /^(\d+)\.(\d+)$/.exec(text) ?? [];
  return [1, 2].includes(Number(second) - Number(first)) ? `${first},${second}` : text;
}

export const isDate = ({ row, seat }: Cells): boolean => !!row && DATE.test(seat);

/** The reader passes on what it cannot find in the plan, because the server also knows ids and standing areas. */
export function placesReader(plan: PlanRow[]): (cells: Cells) => Place[] {
  const rows = new Map<string, PlanRow | undefined>();
  for (const one of plan) rows.set(keyOf(one.row), rows.has(keyOf(one.row)) ? undefined : one);
  for (const one of plan) rows.set(keyOf(`${one.section} ${one.row}`), one);

  /** The row with which a text begins, and the rest of the text. */
  function split(text: string): [PlanRow, string] | undefined {
    const words = wordsOf(text);
    for (let n = words.length - 1; n > 0; n--) {
      const rest = text.slice(words[n]?.index);
      const row = rows.get(keyOf(text.slice(0, words[n]?.index)));
      if (row) return [row, rest];
    }
    return undefined;
  }

  function placesIn({ section, row, seats }: PlanRow, list: string): Place[] {
    // In "A7-A8", the second letter only repeats the row.
    const bare = list.replace(/(\d\s*[-–—])\s*(\p{L}+)\s*(?=\d)/u, (all, start: string, name: string) =>
      keyOf(name) === keyOf(row) ? start : all,
    );
    const [piece = '', ...others] = bare
      .split(BETWEEN_SEATS)
      .map((one) => one.trim())
      .filter(Boolean);
    const own = expanded(piece, seats).map((seat) => ({ section, row, seat }));
    if (!others.length) return own;
    const rest = others.join(', ');
    const namesRow = /\p{L}/u.test(others[0]?.replace(RANGE, '') ?? '') && (split(`${section} ${rest}`) ?? split(rest));
    return [...own, ...(namesRow ? placesIn(...namesRow) : placesIn({ section, row, seats }, rest))];
  }

  return (cells) => {
    const { section } = cells;
    const row = withoutZeros(cells.row);
    const named = withoutDecimal(withoutZeros(row ? cells.seat || cells.place : cells.place || cells.seat));
    const list = named.replace(LABELS, ' ').trim();
    if (row && list) return placesIn(rows.get(keyOf(`${section} ${row}`)) ?? { section, row, seats: [] }, list);
    const known = split(`${section} ${list}`);
    if (known) return placesIn(...known);
    return named || section ? [{ section, row, [section ? 'seat' : 'place']: named }] : [];
  };
}
