// The upcoming bookings that a change of a customer's contact details can reach.
import { client, given } from '$lib/api/client';
import { type Details, pathOf } from './customer';

/** How many bookings had other details when a customer was saved, and whether they got the new ones. */
export type Bookings = { count: number; areUpdated: boolean };

const CONTACT_FIELDS = ['name', 'emails', 'phone'] as const;

export const changesContact = (patch: Partial<Details>): boolean => CONTACT_FIELDS.some((field) => field in patch);

export async function countBookings(customer: string, patch: Partial<Details>): Promise<number> {
  if (!changesContact(patch)) return 0;
  const { orders, reservations, waitlist_entries } = await given(
    client.POST('/api/v1/customers/{customer}/bookings/preview', { ...pathOf(customer), body: patch as Details }),
  );
  return orders + reservations + waitlist_entries;
}
