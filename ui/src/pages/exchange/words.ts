// The texts for exchanges, the choice after a cancellation, and resale.
import type { Problem } from '../../api/problem';
import { addWords, type Key, say, sayIf } from '../../i18n/words.svelte';
import type english from './exchange-en.json';

await addWords({
  en: () => import('./exchange-en.json'),
  de: () => import('./exchange-de.json'),
  tr: () => import('./exchange-tr.json'),
});
export const tell = (key: keyof typeof english, values: Record<string, string | number> = {}): string =>
  say(key as unknown as Key, values);

/** Gives a refusal the code under which these pages have a more precise text for it. */
export function explained(problem: Problem, isTimed = false): Problem {
  const own = [`change.${problem.reason}`, `change.${problem.code}`, problem.reason];
  const code = [...(isTimed ? [`slot.${problem.reason}`, `slot.${problem.code}`] : []), ...own].find((one) =>
    sayIf(`problem.${one}`),
  );
  return code ? { ...problem, code } : problem;
}
