//! How an organization's buyers pay online. Until the organization's own answer is there, the cluster's provider counts.
import { client, given, paymentMethod, type Schemas } from '$lib/api/client';

export class PaymentMethod {
  name: string | undefined = $state(paymentMethod);
  /** Whether Stripe is in test mode, where no money moves. */
  test = $state(false);
  takesTransfers = $state(false);
  /** Whether it is known that nothing can be paid for online. */
  isMissing = $state(false);
  /** Where bank transfers are the only way to pay, how many days before a date they end. Otherwise 0. */
  cutOffDays = $state(0);

  /** A failure leaves things as they were: the server checks the method of every order anyway. */
  async load(organization: string): Promise<void> {
    const found = await given(client.GET('/api/v1/organizations/{organization}/payment-method', { params: { path: { organization } } })).catch(() => undefined);
    if (found) this.learn(found);
  }

  learn(found: Schemas['PaymentMethod']): void {
    [this.name, this.test, this.takesTransfers] = [found.method ?? undefined, found.test, found.transfer];
    this.isMissing = !found.method && !found.transfer;
    this.cutOffDays = found.method ? 0 : (found.transfer_days ?? 0);
  }
}
