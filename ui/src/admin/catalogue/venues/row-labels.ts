import type { Schemas } from '$lib/api/client';

/** I and O are taken for figures. */
const LETTERS = 'ABCDEFGHJKLMNPQRSTUVWXYZ';

/** The n-th label of rows, from 1. */
export function rowLabel(labels: Schemas['GeneratedRows']['row_labels'], n: number): string {
  if (labels === 'numbers') return String(n);
  let label = '';
  for (let left = n; left > 0; left = Math.floor((left - 1) / LETTERS.length))
    label = (LETTERS[(left - 1) % LETTERS.length] as string) + label;
  return label;
}
