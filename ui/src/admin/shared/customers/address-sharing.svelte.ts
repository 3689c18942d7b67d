// What the addresses in a customer's form mean for other customers: joining their household, or moving with them.
import { client, given } from '$lib/api/client';
import { Query } from '$admin/kit/query.svelte';
import { type Customer, customersAt, type Details, pathOf, type Profile, readCustomer } from './customer';
import { type Addresses, emailsExcept, followingPatch } from './household';
import { isEmail } from '$admin/shared/spreadsheets/cells';

const PAUSE_MS = 300;

/** Create it while a component is initialised. */
export class Sharing {
  /** The customer with whom staff have chosen to share an e-mail address. */
  #accepted: string | undefined = $state();
  /** The fields whose change staff want the others in the household to get too. */
  readonly moves = $state({ emails: false, postal_address: false });
  readonly #owners: Query<Customer[], string>;
  readonly #members: Query<Profile[], null>;

  /** `home` is the customer who is edited, or the one whose household a new customer joins. */
  constructor(
    private readonly home: Customer | undefined,
    private readonly before: Addresses,
    private readonly now: () => Addresses,
  ) {
    this.#owners = new Query(
      () => emailsExcept(now().emails, before.emails).filter(isEmail).join() || undefined,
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

  /** The others in the household who have the address that is being replaced in this field. */
  followers(field: keyof Addresses): Profile[] {
    if (this.owner) return [];
    return (this.#members.value ?? []).filter((member) => followingPatch(member, this.before, this.now())[field]);
  }

  async moveOthers(updatesBookings: boolean): Promise<void> {
    const members = this.owner ? [] : (this.#members.value ?? []);
    for (const member of members) {
      const { emails, postal_address } = followingPatch(member, this.before, this.now());
      const body = {
        emails: this.moves.emails ? emails : undefined,
        postal_address: this.moves.postal_address ? postal_address : undefined,
      };
      if (!body.emails && !body.postal_address) continue;
      const params = { ...pathOf(member.id).params, query: { update_bookings: updatesBookings && !!body.emails } };
      await given(client.PATCH('/api/v1/customers/{customer}', { params, body: body as Details }));
    }
  }
}
