// Sends customers with their consents, and the refusals of the lines that are left out.
import { client, given, type Schemas } from '$lib/api/client';
import { CHANNELS } from '$domain/marketing/channels';
import { type Answers, type Mode, Run as ListRun } from '$admin/imports/lists/batch-import.svelte';
import { personKey, refusalOnly } from './refusals';
import type { Row } from './rows';

export class Run extends ListRun<Row> {
  consents = $state(CHANNELS.map((channel) => ({ channel, granted: 0, refused: 0, overruled: 0 })));
  #counted: Record<string, true> = {};
  #overruled: Record<string, true> = {};

  constructor(
    all: Row[],
    readonly wording: string,
    mode: Mode,
  ) {
    const refusals = all.flatMap((row) => (row.refused && refusalOnly(row)) || []);
    super(all, mode, refusals);
  }

  /** Whether there are refusals to save even if no customer is imported. */
  get hasLeftOutRefusals(): boolean {
    return this.refused.some(refusalOnly);
  }

  #customerOf({ details, consents }: Row): Schemas['ImportedCustomer'] {
    const worded = consents.map((one) => (one.granted ? { ...one, wording: one.wording || this.wording } : one));
    return { details, consents: worded };
  }

  protected override sizeOf(row: Row): number {
    return JSON.stringify(this.#customerOf(row)).length;
  }

  protected async request(batch: Row[], headers: Record<string, string>): Promise<Answers> {
    const body = { customers: batch.map((row) => this.#customerOf(row)), ...this.mode };
    const { rows, consents } = await given(client.POST('/api/v1/customer-imports', { headers, body }));
    const refused: Row[] = [];
    for (const [at, row] of batch.entries()) {
      const isTaken = rows[at]?.outcome !== 'refused';
      if (isTaken) this.#counted[personKey(row)] = true;
      if (row.refused) continue;
      if (isTaken) this.#countOverruled(row);
      else refused.push({ ...row, refused: 'other' });
    }
    for (const sum of this.consents) {
      const own = consents.find(({ channel }) => channel === sum.channel);
      for (const count of ['granted', 'refused', 'overruled'] as const) sum[count] += own?.[count] ?? 0;
    }
    // The server keeps a rejected row's refusal only for customers who already have one of its e-mail addresses.
    // A preview would count those twice, and also anybody who has another line.
    const isCounted = (row: Row) => row.details.emails.length > 0 || this.#counted[personKey(row)];
    const again = refused.flatMap((row) => (this.mode.preview && isCounted(row) ? [] : (refusalOnly(row) ?? [])));
    if (again.length) this.rows = [...this.rows, ...again];
    return rows;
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
