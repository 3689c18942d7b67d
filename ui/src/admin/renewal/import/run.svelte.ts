// Sends subscribers' seats, and keeps what the server says about those who do not simply get them.
import { client, given } from '../../../api/client';
import { type Answers, Run as ListRun } from '../../lists/run.svelte';
import type { Right } from '../renewal';
import type { Row } from './kind';

export class Run extends ListRun<Row> {
  /** By subscription. */
  exceptions: Record<string, Right[]> = $state.raw({});

  protected async request(batch: Row[], headers: Record<string, string>): Promise<Answers> {
    const target = batch[0]?.target ?? '';
    const subscribers = batch.map(({ details, seat }) => ({ details, ...seat }));
    const more = this.rows[this.sent + batch.length]?.target === target;
    const request = { params: { path: { package: target } }, headers, body: { subscribers, more, ...this.mode } };
    const { rows, exceptions } = await given(client.POST('/api/v1/packages/{package}/subscriber-imports', request));
    this.exceptions = { ...this.exceptions, [target]: exceptions };
    return rows;
  }
}
