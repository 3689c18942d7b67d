// Tells the records of a table from the titles, remarks and repeated headings that reports put between them.
import type { Line } from './table';

/** With fewer columns, a record may well have only one cell. */
const WIDE = 3;

export function recordsIn(names: string[], rows: Line[]): Line[] {
  const keyOf = (cell: string) => cell.trim().toLowerCase();
  const headings = new Set(names.map(keyOf).filter(Boolean));
  function isHeading({ cells }: Line): boolean {
    const filled = cells.filter(Boolean);
    const repeated = filled.filter((cell) => headings.has(keyOf(cell))).length;
    return repeated >= Math.min(2, headings.size) && repeated > filled.length / 2;
  }
  const records = rows.filter((row) => !isHeading(row));
  const full = records.filter(({ cells }) => cells.filter(Boolean).length > 1);
  return names.length >= WIDE && full.length ? full : records;
}
