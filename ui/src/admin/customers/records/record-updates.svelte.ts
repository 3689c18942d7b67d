// Saves a caller's answers and new contact details to their record, once the order or reservation has named it.
import { client, given } from '$lib/api/client';
import { Once } from '$lib/api/idempotency';
import { problemOf } from '$lib/api/problem';
import { Work } from '$lib/components/work.svelte';
import { organization } from '$admin/shared/session/session.svelte';
import {
  additionsTo,
  type Caller,
  type Channel,
  channelsOf,
  getsRecord,
  liftsUnseenRefusal,
  typedContact,
} from '$admin/shared/customers/caller';
import { type Details, pathOf, type Profile, readCustomer } from '$admin/shared/customers/customer';

/** They outlast the sale and its page, so that the clerk can serve the next customer before trying again. */
let updates: RecordUpdate[] = $state.raw([]);
export const recordUpdates = (): RecordUpdate[] => updates.filter((one) => one.organization === organization());

export class RecordUpdate {
  readonly organization = organization();
  readonly work = new Work();
  /** Stays set during another attempt, so that its button keeps the focus. */
  hasFailed = $state(false);
  keptRefusals: Channel[] = $state.raw([]);
  /** The channels on which a yes was saved, but another customer's refusal counts. */
  overruled: Channel[] = $state.raw([]);
  isEmailTaken = $state(false);
  #unsent;

  constructor(
    readonly customer: string | undefined,
    readonly caller: Caller,
  ) {
    this.#unsent = caller.answers.map((answer) => ({ answer, once: new Once() }));
  }

  get hasRemarks(): boolean {
    return this.keptRefusals.length > 0 || this.overruled.length > 0 || this.isEmailTaken;
  }

  async save(): Promise<void> {
    const { customer, work } = this;
    if (work.busy) return;
    if (customer) await work.do(() => this.#send(customer));
    this.hasFailed = !customer || !!work.problem;
    if (!this.hasFailed && !this.hasRemarks) this.dismiss();
  }

  dismiss(): void {
    updates = updates.filter((one) => one !== this);
  }

  async #send(customer: string): Promise<void> {
    const record = await readCustomer(customer);
    // The server fills in the record itself unless the clerk has chosen it.
    const chosen = this.caller.customer ? record : undefined;
    if (chosen) await this.#addDetails(chosen);
    // An answer goes with its question if the clerk empties the field again.
    const asked = channelsOf(this.caller, chosen);
    for (const { answer, once } of this.#unsent.filter(({ answer }) => asked.includes(answer.channel))) {
      const { channel, granted, wording } = answer;
      const request = { ...pathOf(record.id), body: { channel, granted, wording } };
      if (liftsUnseenRefusal(answer, record.consents)) this.keptRefusals = [...this.keptRefusals, channel];
      else {
        const { consents } = await once.send((headers) =>
          given(client.POST('/api/v1/customers/{customer}/consents', { ...request, headers })),
        );
        const isOverruled = granted && consents.some((one) => one.channel === channel && one.refused_by);
        if (isOverruled) this.overruled = [...this.overruled, channel];
      }
      this.#unsent = this.#unsent.filter((one) => one.answer !== answer);
    }
  }

  async #addDetails(record: Profile): Promise<void> {
    const { phone, emails } = additionsTo(record, this.caller);
    const patch = (body: Partial<Details>) =>
      given(client.PATCH('/api/v1/customers/{customer}', { ...pathOf(record.id), body: body as Details }));
    if (phone) await patch({ phone });
    try {
      if (emails) await patch({ emails });
    } catch (error) {
      if (problemOf(error).reason !== 'email-of-other-customer') throw error;
      this.isEmailTaken = true;
    }
  }
}

/** Does not hold up the next sale. `RecordNotices` shows what could not be saved. */
export function updateRecord(customer: string | null | undefined, caller: Caller): void {
  const { email, phone } = typedContact(caller);
  const mayAddDetails = caller.customer && (email || phone);
  if (!getsRecord(caller) || !(caller.answers.length || mayAddDetails)) return;
  const update = new RecordUpdate(customer ?? undefined, $state.snapshot(caller));
  updates = [...updates, update];
  void update.save();
}
