// What the addresses in a customer's form mean for other customers: joining their household, or moving with them.
import { client, given } from '../../api/client';
import { Query } from '../kit/query.svelte';
import { type Customer, customersAt, type Details, pathOf, readCustomer } from './customer';
import { addedEmails, type Addresses, followingPatch } from './household';
import { isEmail } from './import/cells';

const PAUSE_MS = 300;

/** Create it while a component is initialised. */
export class Sharing {
  /** The customer with whom staff have chosen to share an e-mail address. */
  #accepted: string | undefined = $state();
  movesOthers = $state(false);
  readonly #owners: Query<Customer[], string>;
  readonly #members: Query<Customer[], null>;

  /** `home` is the customer who is edited, or the one whose household a new customer joins. */
  constructor(
    private readonly home: Customer | undefined,
    private readonly before: Addresses,
    private readonly now: () => Addresses,
  ) {
    this.#owners = new Query(
      () => addedEmails(before.emails, now().emails).filter(isEmail).join() || undefined,
      async (emails) => (await Promise.all(emails.split(',').map(customersAt))).flat(),
      { waitMs: PAUSE_MS },
    );
    this.#members = Query.of(() => Promise.all((home?.household_members ?? []).map(({ id }) => readCustomer(id))));
  }

  /** Somebody outside the household who has one of the typed e-mail addresses. */
  get owner(): Customer | undefined {
    const known = [this.home, ...(this.home?.household_members ?? [])].map((one) => one?.id);
    return this.#owners.current?.find(({ id }) => !known.includes(id));
  }
  get joinsOwner(): boolean {
    return !!this.owner && this.owner.id === this.#accepted;
  }
  set joinsOwner(joins: boolean) {
    this.#accepted = joins ? this.owner?.id : undefined;
  }

  /** The others in the household who have an address that is being replaced. */
  get followers(): { member: Customer; patch: Partial<Addresses> }[] {
    if (this.owner) return [];
    return (this.#members.value ?? [])
      .map((member) => ({ member, patch: followingPatch(member, this.before, this.now()) }))
      .filter(({ patch }) => patch.emails || patch.postal_address);
  }

  async moveOthers(updatesBookings: boolean): Promise<void> {
    if (!this.movesOthers) return;
    for (const { member, patch } of this.followers) {
      const params = { ...pathOf(member.id).params, query: { update_bookings: updatesBookings } };
      await given(client.PATCH('/api/v1/customers/{customer}', { params, body: patch as Details }));
    }
  }
}
