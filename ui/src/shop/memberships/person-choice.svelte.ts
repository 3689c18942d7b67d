// Who is meant, when something that belongs to a person is ordered for an address that is known under another name.
// The server asks only those who have signed in with the address, so that strangers cannot find out who is a customer.
import type { Schemas } from '$lib/api/client';
import type { Problem } from '$lib/api/problem';

type Person = { name: string; email: string };
export type Answer = Pick<Schemas['Buyer'], 'name' | 'if_name_differs'>;

export class WhoIsMeant {
  answer: Answer | undefined = $state.raw();
  private refusal: Problem | undefined = $state.raw();
  private askedAbout = $state('');

  constructor(readonly typed: () => Person) {}

  private get current(): string {
    return `${this.typed().name}\n${this.typed().email}`;
  }

  /** Correcting the name or the address ends the question. */
  get question(): Problem | undefined {
    return this.askedAbout === this.current ? this.refusal : undefined;
  }

  /** What is added to the buyer of a request. */
  get fields(): Answer {
    return (this.question && this.answer) ?? { if_name_differs: 'ask' };
  }

  /** Says whether the refusal is this question. */
  takes(problem: Problem): boolean {
    if (problem.reason !== 'name-differs') return false;
    [this.refusal, this.askedAbout, this.answer] = [problem, this.current, undefined];
    return true;
  }
}
