// Sends subscribers' seats, and keeps what the server says about those who do not simply get them.
import { client, given } from '../../../api/client';
import { type Answers, Run as ListRun } from '../../lists/run.svelte';
import type { Right } from '../renewal';
import type { Row } from './kind';

type Result = { exceptions: Right[]; issuing: number; not_issued: number };

export class Run extends ListRun<Row> {
  /** By subscription, from its latest batch, which covers the earlier ones. */
  #results: Record<string, Result> = $state.raw({});

  get exceptions(): Right[] {
    return Object.values(this.#results).flatMap(({ exceptions }) => exceptions);
  }
  /** The paid seats that have no season ticket yet. */
  seats(which: 'issuing' | 'not_issued'): number {
    return Object.values(this.#results).reduce((sum, result) => sum + result[which], 0);
  }

  protected async request(batch: Row[], headers: Record<string, string>): Promise<Answers> {
    const target = batch[0]?.target ?? '';
    const subscribers = batch.map(({ details, seat }) => ({ details, ...seat }));
    const more = this.rows[this.sent + batch.length]?.target === target;
    const request = { params: { path: { package: target } }, headers, body: { subscribers, more, ...this.mode } };
    const { rows, ...result } = await given(client.POST('/api/v1/packages/{package}/subscriber-imports', request));
    this.#results = { ...this.#results, [target]: result };
    return rows;
  }
}
