//! What an event lacks, by the server's list: gaps of one kind together, each with the way to where it is filled. Pure.
import type { Schemas } from '$lib/api/client';
import { type Field, type Fields } from './fields';

/** Of which field a gap is. All others are filled on other pages. */
const FIELD: Record<string, Field> = { title: 'title', summary: 'summary', description: 'description', category: 'category', languages: 'languages', accessibility: 'accessibility', image: 'images', 'image-alt': 'images' };
/** On other pages; what is not here is of the dates. */
const PAGE: Record<string, string> = { prices: 'prices', unpriced: 'prices' };

/** `of` names the showtimes it is about. */
export type Missing = { code: string; blocks: boolean; href: string; of: string[]; detail: string };

/** Whether what is typed fills the gap already, though buyers do not see it yet. */
function filled({ code, of }: Schemas['Gap'], fields: Fields): boolean {
  const field = FIELD[code];
  if (!field) return false;
  if (code === 'image-alt') return !!fields.images[Number(of?.split('/').pop())]?.alt?.trim();
  const value = fields[field];
  return typeof value === 'string' ? !!value.trim() : Array.isArray(value) && value.length > 0;
}

/** `plans`: whether there is a venue that dates could be made for. */
export function missing(gaps: readonly Schemas['Gap'][], fields: Fields, event: string, plans: boolean): Missing[] {
  const all = new Map<string, Missing>();
  for (const gap of gaps.filter((one) => !filled(one, fields))) {
    const { code, blocks, detail, of } = gap;
    const venue = code === 'taxes' ? '/admin/price-defaults' : code === 'address' ? `/admin/venues/${of ?? ''}` : code === 'showtimes' && !plans ? '/admin/venues' : '';
    const href = FIELD[code] ? `#event-${FIELD[code]}` : venue || `/admin/${PAGE[code] ?? 'dates'}/${event}`;
    const one = all.get(code) ?? { code, blocks, href, of: [], detail };
    if (of?.startsWith('sht_') && !one.of.includes(of)) one.of.push(of);
    all.set(code, one);
  }
  return [...all.values()];
}
