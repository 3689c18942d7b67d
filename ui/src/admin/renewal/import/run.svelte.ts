// Sends the seats to the server in batches, as a preview or for good. After a failure it carries on where it stopped.
import { reasonOf } from '../../customers/import/rows';
import { Once } from '../../kit/once';
import { importSubscribers, type Outcome } from '../renewal';
import { batchesOf, type Row, SEAT_REASONS } from './rows';

const BATCH = { preview: 20_000, import: 500 };

export class Run {
  counts = $state({ created: 0, unchanged: 0 });
  refused: Row[] = $state.raw([]);
  /** The rows that become a further person in a household. */
  joined: Row[] = $state.raw([]);
  outcome: Outcome | undefined = $state.raw();
  sent = $state(0);
  readonly rows: Row[];
  #batches: Row[][];
  #once = new Once();

  constructor(
    readonly subscription: string,
    all: Row[],
    readonly preview: boolean,
    readonly households: boolean,
  ) {
    this.refused = all.filter((row) => row.refused);
    this.rows = all.filter((row) => !row.refused);
    this.#batches = batchesOf(this.rows, BATCH[preview ? 'preview' : 'import']);
  }

  get isDone(): boolean {
    return this.sent === this.rows.length;
  }

  async send(): Promise<void> {
    for (let batch; (batch = this.#batches[0]); this.#batches.shift()) {
      const subscribers = batch.flatMap(({ subscriber }) => subscriber ?? []);
      const more = this.sent + batch.length < this.rows.length;
      const body = { subscribers, preview: this.preview, households: this.households, more };
      const result = await this.#once.send((headers) => importSubscribers(this.subscription, body, headers));
      const refused = batch.flatMap((row, at): Row[] => {
        const { outcome = 'refused', reason } = result.rows[at] ?? {};
        if (outcome === 'refused')
          return [{ ...row, refused: SEAT_REASONS.find((one) => one === reason) ?? reasonOf(reason ?? '') }];
        this.counts[outcome === 'unchanged' ? outcome : 'created'] += 1;
        return [];
      });
      this.refused = [...this.refused, ...refused].sort((a, b) => a.line - b.line);
      this.joined = [...this.joined, ...batch.filter((_, at) => result.rows[at]?.household)];
      this.outcome = result;
      this.sent += batch.length;
    }
  }
}
