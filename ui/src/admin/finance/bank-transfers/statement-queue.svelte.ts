//! The statements that staff have chosen. They outlive the page, so that looking up an order does not lose a preview.
import { organization, who } from '$admin/shared/session/session.svelte';

class Queue {
  /** Only the first is previewed: what a file does depends on those that were imported before it. */
  files: File[] = $state.raw([]);
  isImporting = $state(false);
  /** Counts the attempts to import, so that the lists know when to read again. */
  imports = $state(0);
}

let current: { owner: string; queue: Queue } | undefined;

/** Another person or organisation starts with an empty queue. */
export function statementQueue(): Queue {
  const owner = `${who()} ${organization() ?? ''}`;
  if (current?.owner !== owner) current = { owner, queue: new Queue() };
  return current.queue;
}
