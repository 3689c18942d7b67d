//! The seller's details while they are being edited. The server has two records: a public one, and one for invoices.
import type { Schemas } from '$lib/api/client';

type Public = Required<Schemas['Seller']>;
type Party = Schemas['Party'];
/** `apart` is what invoices show instead of the public name, address and VAT number. */
export type Draft = { seller: Public; country: Party['country']; apart?: Omit<Party, 'country'> | undefined };

const BLANK: Public = { name: '', address: '', represented_by: '', register: '', vat_id: '', phone: '', text: '' };
const SHARED = ['name', 'address', 'tax_id'] as const;

/** Whether the house still has the name that `usher cluster init` gives it by default. */
export const isUnnamed = (name: string): boolean => name === 'My organization';

export const isBlank = (seller: Public): boolean => Object.values(seller).every((value) => !value.trim());

export const sharedOf = ({ name, address, vat_id }: Public) => ({
  name: name.trim(),
  address: address.trim(),
  tax_id: vat_id.trim(),
});

/** Invoices may carry a national tax number instead of a VAT number, and that one is not for the public. */
const publicPartOf = ({ name, address = '', tax_id = '' }: Party) => ({
  name,
  address,
  vat_id: /^[A-Z]{2}/i.test(tax_id) ? tax_id : '',
});

export function toDraft(stored: Schemas['Seller'] | null | undefined, { country, ...invoicing }: Party): Draft {
  const seller = { ...BLANK, ...(stored ?? publicPartOf(invoicing)) };
  const shared = sharedOf(seller);
  const differs = SHARED.some((field) => invoicing[field] && invoicing[field] !== shared[field]);
  return { seller, country, apart: differs ? invoicing : undefined };
}

/** What to publish; `null` removes the details. */
export function toSeller({ seller }: Draft): Public | null {
  if (isBlank(seller)) return null;
  return Object.fromEntries(Object.entries(seller).map(([field, value]) => [field, value.trim()])) as Public;
}

/** What to put on invoices. Removing the public details leaves the invoices as they were. */
export function toParty({ seller, country, apart }: Draft, before: Party): Party {
  return { ...(apart ?? (isBlank(seller) ? before : sharedOf(seller))), country: country || null };
}
