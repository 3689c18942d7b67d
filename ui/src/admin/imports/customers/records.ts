// Tells the records of a list from the headings that stand between them.
import { TOTAL } from '$admin/shared/spreadsheets/columns';
import { type Line, squeezed } from '$admin/shared/spreadsheets/table';

const filled = (cells: string[]) => cells.filter(Boolean);

/** A code such as SUM-2026 is no total. */
export const saysTotal = (text = ''): boolean => TOTAL.test(squeezed(text)) && !/^[\w-]+\d$/.test(text);

/**
 * The lines below the headings. Those that repeat the headings are no records, and neither are those with one cell,
 * such as "Posted tickets" or "None", unless that is an e-mail address or the list has only one column.
 */
export function recordsIn(lines: Line[], header: number): Line[] {
  const headings = lines.find(({ line }) => line === header)?.cells ?? [];
  const below = lines.filter(({ line }) => line > header);
  const hasColumns = below.some(({ cells }) => filled(cells).length > 1);
  return below.filter(({ cells }) => {
    const texts = filled(cells);
    const repeated = cells.filter((cell, at) => cell && cell === headings[at]);
    if (repeated.length * 2 > texts.length) return false;
    return !hasColumns || texts.length > 1 || texts.some((text) => text.includes('@'));
  });
}
