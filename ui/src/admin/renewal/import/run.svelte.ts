// Sends subscribers' seats, and keeps what the server says about those who do not simply get them.
import { type Answers, Run as ListRun } from '../../lists/run.svelte';
import { importSubscribers, type Right } from '../renewal';
import type { Row } from './kind';

export class Run extends ListRun<Row> {
  /** By subscription. */
  exceptions: Record<string, Right[]> = $state.raw({});

  protected async request(batch: Row[], headers: Record<string, string>): Promise<Answers> {
    const target = batch[0]?.target ?? '';
    const subscribers = batch.map(({ details, seat }) => ({ details, ...seat }));
    const more = this.rows[this.sent + batch.length]?.target === target;
    const { rows, exceptions } = await importSubscribers(target, { subscribers, more, ...this.mode }, headers);
    this.exceptions = { ...this.exceptions, [target]: exceptions };
    return rows;
  }
}
