// Sends rows to the server in batches, as a preview or for good. After a failure it carries on where it stopped.
import type { Schemas } from '$lib/api/client';
import { Once } from '$lib/api/idempotency';
import { byPerson } from '$admin/imports/customers/refusals';
import type { Row } from './list-kind';

export type Outcome = Exclude<Schemas['CustomerImportOutcome'], 'refused'>;
export type Mode = { preview: boolean; households: boolean };
export type Answers = Schemas['SubscriberImportRow'][];

const BATCH = { preview: 20_000, import: 500 };
/** The server takes 16 MiB, and a character may need three bytes. */
const BATCH_CHARS_MAX = 5_000_000;

export abstract class Run<R extends Row> {
  counts = $state({ created: 0, completed: 0, unchanged: 0 });
  refused: R[] = $state.raw([]);
  /** The rows that become a further person in a household. */
  joined: R[] = $state.raw([]);
  /** The rows that change what somebody has already. `isAdded` is for a further seat. */
  changed: { row: R; isAdded: boolean }[] = $state.raw([]);
  sent = $state(0);
  /** The rows to send, with each target's and each person's together. */
  rows: R[] = $state.raw([]);
  /** No batch may begin with one of these rows, because a person's seats make a party, and their consents count once. */
  readonly #continuing: WeakSet<R>;
  readonly #once = new Once();

  /** The rows in `also` are sent although they are left out. */
  constructor(
    all: R[],
    readonly mode: Mode,
    also: R[] = [],
  ) {
    this.refused = all.filter((row) => row.refused);
    const rows = [...all.filter((row) => !row.refused), ...also];
    const byTarget: Record<string, R[]> = {};
    for (const row of rows) (byTarget[row.target ?? ''] ??= []).push(row);
    const people = Object.values(byTarget).flatMap(byPerson);
    this.rows = people.flat();
    this.#continuing = new WeakSet(people.flatMap((rows) => rows.slice(1)));
  }

  /** All rows of a batch have one target. */
  protected abstract request(batch: R[], headers: Record<string, string>): Promise<Answers>;
  protected sizeOf(row: R): number {
    return JSON.stringify(row).length;
  }

  get isDone(): boolean {
    return this.sent === this.rows.length;
  }

  async send(): Promise<void> {
    while (!this.isDone) {
      const batch = this.nextBatch();
      const answers = await this.#once.send((headers) => this.request(batch, headers));
      const [refused, joined, changed] = [[...this.refused], [...this.joined], [...this.changed]];
      for (const [at, row] of batch.entries()) {
        const { outcome = 'refused', reason, household, added } = answers[at] ?? {};
        if (row.refused) continue;
        if (outcome === 'refused') refused.push({ ...row, refused: reason ?? 'other' });
        else this.counts[outcome] += 1;
        if (outcome === 'completed' || added) changed.push({ row, isAdded: !!added });
        if (household) joined.push(row);
      }
      [this.refused, this.joined, this.changed] = [refused.sort((a, b) => a.line - b.line), joined, changed];
      this.sent += batch.length;
    }
  }

  protected nextBatch(): R[] {
    const most = BATCH[this.mode.preview ? 'preview' : 'import'];
    const next = this.rows.slice(this.sent, this.sent + most + 1);
    let chars = 0;
    const tooMany = next.findIndex((row, at) => {
      chars += this.sizeOf(row);
      return at === most || row.target !== next[0]?.target || (at > 0 && chars > BATCH_CHARS_MAX);
    });
    if (tooMany < 0) return next;
    // Somebody with more lines than fit into one batch has to be split.
    const end = next.slice(0, tooMany + 1).findLastIndex((row) => !this.#continuing.has(row));
    return next.slice(0, end > 0 ? end : tooMany);
  }
}
