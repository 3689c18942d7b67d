//! The seller's details while they are being edited.
import type { Schemas } from '../../api/client';

export type SellerDraft = Required<Schemas['Seller']>;

const BLANK: SellerDraft = { name: '', address: '', represented_by: '', register: '', vat_id: '', phone: '', text: '' };

export const toDraft = (seller?: Schemas['Seller'] | null): SellerDraft => ({ ...BLANK, ...seller });

export const isBlank = (draft: SellerDraft): boolean => Object.values(draft).every((value) => !value.trim());

/** What to save; `null` removes the details. */
export function toSeller(draft: SellerDraft): SellerDraft | null {
  if (isBlank(draft)) return null;
  return Object.fromEntries(Object.entries(draft).map(([field, value]) => [field, value.trim()])) as SellerDraft;
}

/** Invoices may carry a national tax number instead of a VAT number, and that one is not for the public. */
export function fromInvoiceSettings({ seller }: Pick<Schemas['InvoiceSettings'], 'seller'>): SellerDraft {
  const taxId = seller.tax_id?.trim() ?? '';
  return toDraft({ name: seller.name, address: seller.address ?? '', vat_id: /^[A-Z]{2}/i.test(taxId) ? taxId : '' });
}
