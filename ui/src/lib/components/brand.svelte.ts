//! Whose pages these are: an organization's name, mark, colour and texts in place of the product's own. Pages about a thing
//! look like its organization; all others like the only one there is, if there is but one.
import { client, given, meta, type Schemas } from '$lib/api/client';
import { language } from '$lib/i18n/words.svelte';
import { accentTokens } from './colour';

const house = meta('house')[0];
const asked = new Map<string, Promise<Schemas['Brand']>>();
const worn: { id?: string; brand?: Schemas['Brand'] } = $state({});

/** The organization whose pages these are; none if they are the product's own. */
export const brand = (): Schemas['Brand'] | undefined => worn.brand;
/** The name of a ticket type, price band, fee or link in the visitor's language, if the organization has translated it. */
export function inLanguage(name: string, of = worn.brand): string {
  const translation = of?.translations?.[language()]?.[name];
  // A name such as "constructor" finds a function.
  return typeof translation === 'string' ? translation : name;
}
/** What the pages are called. */
export const houseName = (): string => worn.brand?.name ?? 'Usher';
/** The seller's name and address in one line; empty until they are entered. */
export const sellerLine = (): string => [worn.brand?.seller?.name, worn.brand?.seller?.address].join('\n').trim().replace(/\s*\n\s*/g, ', ');
/** The box office's telephone number, and the link that dials it. */
export function phone(): { text: string; href: string } | undefined {
  const text = worn.brand?.phone || worn.brand?.seller?.phone;
  // The zero in "+44 (0)20" is not dialled.
  return text ? { text, href: `tel:${text.replace(/^(\+.*)\(0\)/, '$1').replace(/[^\d+]/g, '')}` } : undefined;
}
/** This organization's own programme. */
export const home = (): string => (worn.id && worn.id !== house ? `/?organization=${worn.id}` : '/');
export const subscriptionsLink = (): string => `/subscriptions${home().slice(1)}`;
/** What an address of a text needs behind it, so that it is this organization's. */
export const ofHouse = (): string => (worn.id && worn.id !== house ? `?of=${worn.id}` : '');

/** An organization's profile, which is read once. */
export async function brandOf(id: string): Promise<Schemas['Brand'] | undefined> {
  if (!asked.has(id)) asked.set(id, given(client.GET('/api/v1/organizations/{organization}', { params: { path: { organization: id } } })));
  // Without it the pages look like the product's own, which is no reason to say anything.
  return asked.get(id)?.catch(() => void asked.delete(id));
}

/** Has the pages look like an organization's, from when it is known how that is; like the house's own without one. */
export async function wear(organization?: string): Promise<void> {
  const id = organization ?? house;
  worn.id = id;
  const found = id ? await brandOf(id) : undefined;
  if (worn.id !== id) return;
  worn.brand = found;
  for (const [name, value] of accentTokens(found?.accent)) document.documentElement.style.setProperty(name, value);
}
