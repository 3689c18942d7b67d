import type { Schemas } from '$lib/api/client';
import { usesOtherRegister } from '$admin/shared/session/session.svelte';
import type { Payment } from './payment.svelte';

/** The `payment` of an order that staff place. */
export function boxOfficePayment({ tenders, way }: Payment): Schemas['PaymentBody'] {
  const method = 'box_office';
  if (way === 'free') return { method, kind: 'comp' };
  if (tenders.length) return { method, tenders };
  // A total of zero has no tenders, and without cash it cannot be sent as `cash` either.
  return usesOtherRegister() ? { method, tenders: [{ method: 'register' }] } : { method, kind: 'cash' };
}
