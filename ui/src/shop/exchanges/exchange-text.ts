// The more precise refusals of exchanges, the choice after a cancellation, and resale.
import type { Problem } from '$lib/api/problem';
import { sayIf } from '$lib/i18n/words.svelte';
import 'texts:exchange';

/** Gives a refusal the code under which these pages have a more precise text for it. */
export function explained(problem: Problem, isTimed = false): Problem {
  const own = [`change.${problem.reason}`, `change.${problem.code}`];
  const code = [...(isTimed ? [`slot.${problem.reason}`, `slot.${problem.code}`] : []), ...own].find((one) =>
    sayIf(`problem.${one}`),
  );
  return code ? { ...problem, code } : problem;
}
