// Sends the members to the server in batches, as a preview or for good. After a failure it carries on where it stopped.
import { client, given } from '../../../api/client';
import { Once } from '../../kit/once';
import { reasonOf, type Row } from './rows';

const BATCH = { preview: 20_000, import: 500 };

export class Run {
  counts = $state({ created: 0, completed: 0, unchanged: 0 });
  refused: Row[] = $state.raw([]);
  /** The rows that become a further person in a household. */
  joined: Row[] = $state.raw([]);
  sent = $state(0);
  readonly rows: Row[];
  #once = new Once();

  constructor(
    readonly scheme: string,
    all: Row[],
    readonly preview: boolean,
    readonly households: boolean,
  ) {
    this.refused = all.filter((row) => row.refused);
    this.rows = all.filter((row) => !row.refused);
  }

  get isDone(): boolean {
    return this.sent === this.rows.length;
  }

  async send(): Promise<void> {
    const { scheme, preview, households } = this;
    while (!this.isDone) {
      const batch = this.rows.slice(this.sent, this.sent + BATCH[preview ? 'preview' : 'import']);
      const members = batch.map(({ member }) => member);
      const request = { params: { path: { scheme } }, body: { members, preview, households } };
      const { rows } = await this.#once.send((headers) =>
        given(client.POST('/api/v1/membership-schemes/{scheme}/imports', { ...request, headers })),
      );
      const refused = batch.flatMap((row, at): Row[] => {
        const { outcome = 'refused', reason } = rows[at] ?? {};
        if (outcome === 'refused') return [{ ...row, refused: reasonOf(reason ?? '') }];
        this.counts[outcome] += 1;
        return [];
      });
      this.refused = [...this.refused, ...refused].sort((a, b) => a.line - b.line);
      this.joined = [...this.joined, ...batch.filter((_, at) => rows[at]?.household)];
      this.sent += batch.length;
    }
  }
}
