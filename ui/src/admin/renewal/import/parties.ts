import { personKey } from '../../customers/import/refusals';
import type { Answers } from '../../lists/run.svelte';
import type { Row } from './kind';

/** A party becomes paid as a whole, but the server says so only of its first seat. */
export function withWholeParties(batch: Row[], answers: Answers): Answers {
  const parties = batch.map((row) => `${personKey(row)}\n${row.details.name}`);
  const paid = new Set(parties.filter((_, at) => answers[at]?.outcome === 'completed'));
  return answers.map((answer, at) =>
    answer.outcome === 'unchanged' && paid.has(parties[at] ?? '') ? { ...answer, outcome: 'completed' } : answer,
  );
}
