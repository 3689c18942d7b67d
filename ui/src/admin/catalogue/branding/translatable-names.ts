// The names that an organisation can translate, and the patch that saves its translations.
import type { Schemas } from '$lib/api/client';

export const KINDS = ['type', 'description', 'band', 'fee', 'link', 'unused'] as const;
export type Name = { text: string; kind: (typeof KINDS)[number] };
/** By language, and then by the original text. */
export type Translations = Record<string, Record<string, string>>;
type Priced = Pick<Schemas['Showtime'], 'price_tiers' | 'fees'>;

/** Each text once: those in use by kind, and then those that only have a translation. */
export function namesOf(showtimes: Priced[], links: { label: string }[], translations: Translations): Name[] {
  const bands = showtimes.flatMap(({ price_tiers }) => price_tiers);
  const types = bands.flatMap(({ ticket_types }) => ticket_types ?? []);
  const texts = {
    type: types.map(({ name }) => name),
    description: types.map(({ description }) => description ?? ''),
    band: bands.map(({ name }) => name),
    fee: showtimes.flatMap(({ fees = [] }) => fees.map(({ name }) => name)),
    link: links.map(({ label }) => label),
    unused: Object.values(translations).flatMap((all) => Object.keys(all)),
  };
  const names = new Map<string, Name>();
  for (const kind of KINDS)
    for (const text of texts[kind]) if (text && !names.has(text)) names.set(text, { text, kind });
  return [...names.values()];
}

/** What was typed into one field. */
export type Edit = { language: string; text: string; value: string };

export const translationOf = (all: Translations, language: string, text: string): string =>
  Object.hasOwn(all[language] ?? {}, text) ? (all[language]?.[text] ?? '') : '';

/** Only what has changed, so that a colleague's other translations stay. An empty field removes its translation. */
export function patchOf(saved: Translations, edits: Edit[]): Record<string, Record<string, string | null>> {
  const patch: Record<string, Record<string, string | null>> = {};
  for (const { language, text, value } of edits)
    if (value.trim() !== translationOf(saved, language, text))
      patch[language] = { ...patch[language], [text]: value.trim() || null };
  return patch;
}
