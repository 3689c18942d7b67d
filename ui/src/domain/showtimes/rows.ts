//! Seats as a ticket names them: by section and row.
import { list } from '$lib/i18n/format';
import { say } from '$lib/i18n/words.svelte';

/** Sorts seat 9 before seat 10. */
export const byNumber = new Intl.Collator('en', { numeric: true }).compare;

/** Seats by their section and row, as a ticket names them. What is labelled otherwise stays as it is. */
export function rowsOf(labels: string[]): { section: string; row: string; seats: string[] }[] {
  const rows = new Map<string, { section: string; row: string; seats: string[] }>();
  for (const label of labels) {
    const [, section = label, row = '', seat = ''] = /^(.+) ([^\s-]+)-([^\s-]+)$/.exec(label) ?? [];
    const key = `${section} ${row}`;
    const known = rows.get(key);
    if (known) known.seats.push(seat);
    else rows.set(key, { section, row, seats: seat ? [seat] : [] });
  }
  for (const { seats } of rows.values()) seats.sort(byNumber);
  return [...rows.values()];
}

/** The same in words, a row a line. */
export const inWords = (labels: string[]): string[] =>
  rowsOf(labels).map(({ section, row, seats }) => (row ? `${section}, ${say('seats.name', { n: seats.length, row, seat: list(seats) })}` : section));

/** One seat: "Row C, Seat 7", and the section that it is in. */
export function seatNamed(label: string): { seat: string; section: string } {
  const [of] = rowsOf([label]);
  return of?.row ? { seat: say('seat.name', { row: of.row, seat: of.seats[0] ?? '' }), section: of.section } : { seat: label, section: '' };
}

/** What a buyer must know about a seat, such as "wheelchair space". */
export const seatNotes = ({ attributes = [] }: { attributes?: string[] }): string =>
  (['wheelchair', 'companion', 'restricted_view'] as const).filter((one) => attributes.includes(one)).map((one) => say(`seat.${one === 'restricted_view' ? 'restricted' : one}`)).join(', ');
