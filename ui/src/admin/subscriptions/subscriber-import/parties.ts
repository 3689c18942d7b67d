import { personKey } from '$admin/imports/customers/refusals';
import type { Answers } from '$admin/imports/lists/batch-import.svelte';
import type { Row } from './subscriber-list-kind';

/** A party becomes paid as a whole, but the server says so only of its first seat. */
export function withWholeParties(batch: Row[], answers: Answers): Answers {
  const parties = batch.map((row) => `${personKey(row)}\n${row.details.name}`);
  const paid = new Set(parties.filter((_, at) => answers[at]?.outcome === 'completed'));
  return answers.map((answer, at) =>
    answer.outcome === 'unchanged' && paid.has(parties[at] ?? '') ? { ...answer, outcome: 'completed' } : answer,
  );
}
