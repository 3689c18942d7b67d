//! What the server says of a plan, or of tickets, before it is stored: asked once nothing has changed for a moment, and only the last answer counts.
import { client, given, type Schemas } from '$lib/api/client';
import { every } from '$lib/api/every';
import type { Problem } from '$lib/api/problem';
import { Latest } from '$admin/kit/latest';

type Plan = Schemas['Plan'];
/** A plan that is stored, and so has an id. */
export type Kept = Plan & { id: string };
const ASK_AFTER_MS = 350;

export class Trial<T = Plan> {
  answer: T | undefined = $state.raw();
  problem: Problem | undefined = $state.raw();
  asking = $state(false);
  private readonly latest = new Latest();

  /** Asks anew; without a question there is nothing to be said. */
  ask(question?: () => Promise<T>): void {
    [this.answer, this.problem, this.asking] = [undefined, undefined, !!question];
    if (!question) return this.latest.cancel();
    void this.latest.run({
      read: question,
      waitMs: ASK_AFTER_MS,
      onvalue: (answer) => ([this.answer, this.asking] = [answer, false]),
      onproblem: (problem) => ([this.problem, this.asking] = [problem, false]),
    });
  }
}

/** Whether a refusal is about the plan itself, and not about asking. */
export const isAboutPlan = (problem: Problem | undefined): boolean => problem?.status === 400 || problem?.status === 422;

/** The plans of a venue, the newest first. */
export const plansOf = async (venue: string): Promise<Kept[]> =>
  ((await every((query) => given(client.GET('/api/v1/venues/{venue}/plans', { params: { path: { venue }, query } })))) as Kept[]).reverse();

/** Stores a plan, unless the venue has the very same, seat by seat and by name; says whether it had. */
export async function keep(venue: string, plan: Plan, store: () => Promise<Plan>): Promise<{ plan: Plan; known: boolean }> {
  const same = (await plansOf(venue)).find(({ hash }) => hash === plan.hash);
  return { plan: same ?? (await store()), known: !!same };
}
