//! A hall as somebody describes it in a form, and halls to begin with.
import type { Schemas } from '$lib/api/client';
import { rowLabel } from './row-labels';
import { word } from './words';

/** Lists of numbers are texts. A category goes up to the so many-th row from the front; the last one to the end. */
export type Section = {
  name: string; rows: number; seats: string; labels: 'letters' | 'numbers'; first_row: number; numbering: Schemas['Numbering']; first_number: number;
  aisles: string; curve: number; wheelchairs: string; categories: { category: string; to: number }[];
};
export type Draft = { name: string; sections: Section[]; areas: { name: string; capacity: number; category: string }[] };

const numbers = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);
const ROWS_MAX = 500;

/** What the rows are called, from the front. */
export const labelsOf = ({ rows, labels, first_row }: Section): string[] => Array.from({ length: Math.min(ROWS_MAX, rows || 0) }, (_, r) => rowLabel(labels, (first_row || 1) + r));

/** `A1, b-2, 12-5` as seats of rows. What is none of these is sent as it is: the server says that there is no such row. */
export function seatsIn(text: string): { row: string; seats: string[] }[] {
  const rows = new Map<string, string[]>();
  for (const one of text.replace(/(\p{L})\s+(?=\d)/gu, '$1').split(/[\s,;]+/).filter(Boolean)) {
    const [, letters, figures, seat = ''] = /^(?:(\p{L}+)[-–/.:]?|(\d+)[-–/.:])(\d+)$/u.exec(one) ?? [];
    const row = letters?.toUpperCase() ?? figures ?? one;
    rows.set(row, [...(rows.get(row) ?? []), seat]);
  }
  return [...rows].map(([row, seats]) => ({ row, seats }));
}

/** What the server is asked for. */
export function planOf({ name, sections, areas }: Draft): Schemas['GeneratedPlan'] {
  return {
    name: name.trim(),
    sections: sections.map((of) => {
      const [seats, labels] = [numbers(of.seats), labelsOf(of)];
      return {
        name: of.name.trim(), rows: of.rows || 0, seats: seats.length === 1 ? (seats[0] as number) : seats, row_labels: of.labels, first_row: of.first_row || 1, numbering: of.numbering, first_number: of.first_number || 1,
        aisles: [...new Set(numbers(of.aisles))].sort((a, b) => a - b), curve_degrees: of.curve || 0,
        categories: of.categories.map(({ category, to }, i) => ({ category: category.trim(), ...(to && i < of.categories.length - 1 ? { to: labels[Math.min(to, labels.length) - 1] ?? '' } : {}) })),
        special: seatsIn(of.wheelchairs).map((seat) => ({ ...seat, attributes: ['wheelchair'] })),
      };
    }),
    areas: areas.map((of) => ({ name: of.name.trim(), capacity: of.capacity || 0, ...(of.category.trim() ? { category: of.category.trim() } : {}) })),
  };
}

export const section = (name: string, more: Partial<Section> = {}): Section => ({
  name, rows: 12, seats: '20', labels: 'letters', first_row: 1, numbering: 'plain', first_number: 1, aisles: '10', curve: 0, wheelchairs: '', categories: [{ category: word('venues.usual'), to: 0 }], ...more,
});
/** Adds a category for the rows behind: so far the last one went to the end, and now it shares its rows with the new one. */
export function addCategory(of: Section): void {
  const before = of.categories.at(-2)?.to ?? 0;
  const last = of.categories.at(-1);
  if (last) last.to = Math.min(of.rows || 1, before + Math.max(1, Math.floor(((of.rows || 1) - before) / 2)));
  of.categories.push({ category: word('venues.category.next', { n: of.categories.length + 1 }), to: 0 });
}

export const HALLS = ['block', 'balcony', 'standing'] as const;
export type Hall = (typeof HALLS)[number];
/** Halls to begin with: the nearest one has the fewest numbers to change. */
export const HALL: Record<Hall, () => Draft> = {
  block: () => ({ name: word('venues.hall'), sections: [section(word('venues.stalls'))], areas: [] }),
  balcony: () => ({
    name: word('venues.hall'),
    sections: [
      section(word('venues.stalls'), { rows: 14, seats: '24', aisles: '12', curve: 30, categories: [{ category: word('venues.best'), to: 5 }, { category: word('venues.usual'), to: 0 }] }),
      section(word('venues.balcony'), { rows: 4, seats: '26', aisles: '13', curve: 30, categories: [{ category: word('venues.balcony'), to: 0 }] }),
    ],
    areas: [],
  }),
  standing: () => ({ name: word('venues.hall'), sections: [], areas: [{ name: word('venues.floor'), capacity: 300, category: word('venues.usual') }] }),
};
