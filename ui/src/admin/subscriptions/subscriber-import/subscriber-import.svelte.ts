// Sends subscribers' seats, and keeps what the server says about those who do not simply get them.
import { client, given, type Schemas } from '$lib/api/client';
import { type Answers, Run as ListRun } from '$admin/imports/lists/batch-import.svelte';
import type { Right } from '$admin/subscriptions/renewal/renewal';
import type { Row } from './subscriber-list-kind';
import { withWholeParties } from './parties';

type Result = { exceptions: Right[]; issuing: number; not_issued: number };

export class Run extends ListRun<Row> {
  replacesUnnamed = false;
  /** By subscription, from its latest batch, which covers the earlier ones. */
  #results: Record<string, Result> = $state.raw({});
  /** The price of the season tickets, by subscription. */
  booked: Record<string, Schemas['Money']> = $state.raw({});
  /** By seat, because a refused row is a copy. */
  readonly #answers = new WeakMap<object, Answers[number]>();

  answerTo({ seat }: Row): Answers[number] | undefined {
    return seat && this.#answers.get(seat);
  }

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
    const body = { subscribers, more, replace_unnamed: this.replacesUnnamed, ...this.mode };
    const request = { params: { path: { package: target } }, headers, body };
    const { rows, booked, ...result } = await given(
      client.POST('/api/v1/packages/{package}/subscriber-imports', request),
    );
    this.#results = { ...this.#results, [target]: result };
    const amount = booked.amount + (this.booked[target]?.amount ?? 0);
    this.booked = { ...this.booked, [target]: { ...booked, amount } };
    for (const [at, answer] of rows.entries()) this.#answers.set(batch[at]?.seat ?? {}, answer);
    return withWholeParties(batch, rows);
  }
}
