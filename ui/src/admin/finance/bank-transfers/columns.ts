//! What the columns of a bank's CSV file can mean, and which mappings the server accepts.
import type { Schemas } from '$lib/api/client';

export type Role = Schemas['BankColumnRole'];

/** The most common ones come first. */
export const ROLES: readonly Role[] = [
  'unused',
  'date',
  'amount',
  'payer',
  'iban',
  'text',
  'value_date',
  'credit',
  'debit',
  'direction',
  'currency',
  'balance',
  'status',
  'transaction_type',
  'bank_reference',
  'batch_item_amount',
];

export const isComplete = (roles: readonly Role[]): boolean =>
  roles.some((role) => role === 'date' || role === 'value_date') &&
  roles.some((role) => role === 'amount' || role === 'credit');

/** Gives a column a role. The column that had it loses it, since only the text can be in several. */
export const withRole = (roles: readonly Role[], column: number, role: Role): Role[] =>
  roles.map((other, index) => (index === column ? role : other === role && role !== 'text' ? 'unused' : other));
