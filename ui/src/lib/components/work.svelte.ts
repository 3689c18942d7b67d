//! What a page has somebody wait for: whether it is under way, and what went wrong, for the page to show.
import { type Problem, problemOf } from '$lib/api/problem';

export class Work {
  busy = $state(false);
  problem: Problem | undefined = $state.raw();

  readonly do = async (what: () => Promise<unknown>): Promise<void> => {
    [this.busy, this.problem] = [true, undefined];
    try {
      await what();
    } catch (error) {
      this.problem = problemOf(error);
    }
    this.busy = false;
  };
}
