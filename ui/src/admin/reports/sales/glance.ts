//! Sums of a report for the figures of today and this week.
import type { Schemas } from '$lib/api/client';

type Row = { key: string; figures: Pick<Schemas['Figures'], 'tickets' | 'returned' | 'takings'> & { exchanged_in?: number; exchanged_out?: number } };
export type Sections = { currency: string; rows: Row[] }[];

/** Tickets in all currencies together, and the takings in each, of the rows whose key is wanted. */
export function sumOf(sections: Sections, wanted: (key: string) => boolean = () => true) {
  const add = (rows: Row[], figure: 'tickets' | 'returned' | 'takings') => rows.reduce((sum, row) => sum + (wanted(row.key) ? row.figures[figure] : 0), 0);
  const all = sections.flatMap((section) => section.rows);
  return {
    tickets: add(all, 'tickets'),
    returned: add(all, 'returned'),
    takings: (currency: string): number => add(sections.find((section) => section.currency === currency)?.rows ?? [], 'takings'),
  };
}
