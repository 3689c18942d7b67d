// Sends rows to the server in batches, as a preview or for good. After a failure it carries on where it stopped.
import { client, given, type Schemas } from '../../../api/client';
import { CHANNELS } from '../../../marketing/channels';
import { Once } from '../../kit/once';
import { byPerson, personKey, refusalOnly } from './refusals';
import { reasonOf, type Row } from './rows';

const BATCH = { preview: 20_000, import: 500 };
/** The server takes 16 MiB, and a character may need three bytes. */
const BATCH_CHARS_MAX = 5_000_000;

export class Run {
  counts = $state({ created: 0, completed: 0, unchanged: 0 });
  consents = $state(CHANNELS.map((channel) => ({ channel, granted: 0, refused: 0, overruled: 0 })));
  refused: Row[] = $state.raw([]);
  /** The rows that become a further person in a household. */
  joined: Row[] = $state.raw([]);
  sent = $state(0);
  /** The rows to import and the refusals of the lines that are left out, with each person's together. */
  rows: Row[] = $state.raw([]);
  /** No batch may begin with one of these rows, because the server would count that person in both batches. */
  readonly #continuing: WeakSet<Row>;
  #counted: Record<string, true> = {};
  #overruled: Record<string, true> = {};
  #once = new Once();

  constructor(
    all: Row[],
    readonly wording: string,
    readonly preview: boolean,
    readonly households: boolean,
  ) {
    this.refused = all.filter((row) => row.refused);
    const refusals = this.refused.flatMap((row) => refusalOnly(row) ?? []);
    const people = byPerson([...all.filter((row) => !row.refused), ...refusals]);
    this.rows = people.flat();
    this.#continuing = new WeakSet(people.flatMap((rows) => rows.slice(1)));
  }

  get isDone(): boolean {
    return this.sent === this.rows.length;
  }

  /** Whether there are refusals to save even if no customer is imported. */
  get hasLeftOutRefusals(): boolean {
    return this.refused.some(refusalOnly);
  }

  async send(): Promise<void> {
    while (!this.isDone) {
      const body = { customers: this.#nextBatch(), preview: this.preview, households: this.households };
      this.#count(
        await this.#once.send((headers) => given(client.POST('/api/v1/customer-imports', { headers, body }))),
      );
      this.sent += body.customers.length;
      this.#once = new Once();
    }
  }

  #nextBatch(): Schemas['ImportedCustomer'][] {
    const customers = [];
    let chars = 0;
    for (const row of this.rows.slice(this.sent, this.sent + BATCH[this.preview ? 'preview' : 'import'])) {
      const consents = row.consents.map((one) =>
        one.granted ? { ...one, wording: one.wording || this.wording } : one,
      );
      const customer = { details: row.details, consents };
      chars += JSON.stringify(customer).length;
      if (chars > BATCH_CHARS_MAX && customers.length) break;
      customers.push(customer);
    }
    const next = this.rows.slice(this.sent, this.sent + customers.length + 1);
    if (next.length === customers.length) return customers;
    // Somebody with more lines than fit into one batch has to be split.
    const end = next.findLastIndex((row) => !this.#continuing.has(row));
    return end > 0 ? customers.slice(0, end) : customers;
  }

  #count({ rows, consents }: Schemas['CustomerImportResult']): void {
    const refused: Row[] = [];
    const joined: Row[] = [];
    for (const [at, { outcome, reason, household }] of rows.entries()) {
      const row = this.rows[this.sent + at];
      if (row && outcome !== 'refused') this.#counted[personKey(row)] = true;
      if (!row || row.refused) continue;
      if (outcome === 'refused') {
        refused.push({ ...row, refused: reasonOf(reason ?? '') });
      } else {
        this.counts[outcome] += 1;
        this.#countOverruled(row);
        if (household) joined.push(row);
      }
    }
    for (const sum of this.consents) {
      const batch = consents.find(({ channel }) => channel === sum.channel);
      for (const count of ['granted', 'refused', 'overruled'] as const) sum[count] += batch?.[count] ?? 0;
    }
    this.refused = [...this.refused, ...refused].sort((a, b) => a.line - b.line);
    this.joined = [...this.joined, ...joined];
    // The server keeps a rejected row's refusal only for customers who already have one of its e-mail addresses.
    // A preview would count those twice, and also anybody who has another line.
    const isCounted = (row: Row) => row.details.emails.length > 0 || this.#counted[personKey(row)];
    const again = refused.flatMap((row) => (this.preview && isCounted(row) ? [] : (refusalOnly(row) ?? [])));
    if (again.length) this.rows = [...this.rows, ...again];
  }

  /** The server never sees a yes that the page has already overruled. */
  #countOverruled(row: Row): void {
    if (!row.overruled.length) return;
    for (const sum of this.consents) {
      const key = `${sum.channel} ${personKey(row)}`;
      if (!row.overruled.includes(sum.channel) || this.#overruled[key]) continue;
      this.#overruled[key] = true;
      sum.overruled += 1;
    }
  }
}
