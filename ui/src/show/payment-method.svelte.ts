//! How an organization's buyers pay online. Until the organization's own answer is there, the cluster's provider counts.
import { client, given, paymentMethod } from '../api/client';

export class PaymentMethod {
  name: string | undefined = $state(paymentMethod);
  /** Whether Stripe is in test mode, where no money moves. */
  test = $state(false);

  /** A failure leaves things as they were: the server checks the method of every order anyway. */
  async load(organization: string): Promise<void> {
    const found = await given(client.GET('/api/v1/organizations/{organization}/payment-method', { params: { path: { organization } } })).catch(() => undefined);
    if (found) [this.name, this.test] = [found.method ?? undefined, found.test];
  }
}
