// Whether customers can really pay online.
import { client, given, type Schemas } from '$lib/api/client';
import { organization } from '$admin/shared/session/session.svelte';

export function readPaymentMethod(): Promise<Schemas['PaymentMethod']> {
  const params = { path: { organization: organization() ?? '' } };
  return given(client.GET('/api/v1/organizations/{organization}/payment-method', { params }));
}

/** The mock provider takes no money either, although the server does not call it a test. */
export function paymentsOf({
  method,
  test,
  transfer,
}: Schemas['PaymentMethod']): 'test' | 'card' | 'transfer' | 'none' {
  if (method) return test || method === 'mock' ? 'test' : 'card';
  return transfer ? 'transfer' : 'none';
}
