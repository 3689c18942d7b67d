// The changes that can still be undone, for the undo bar and the pages that list performances.
import { untrack } from 'svelte';
import { client, given, type Schemas } from '$lib/api/client';
import { Latest } from '$admin/kit/latest';

class Pending {
  changes: Schemas['PendingChange'][] = $state.raw([]);
  /** Each waiting performance by its id. */
  readonly showtimes = $derived(
    Object.fromEntries(
      this.changes.flatMap(({ showtimes, due_at }) => showtimes.map((one) => [one.id, { ...one, due_at }] as const)),
    ),
  );
  readonly ids = $derived(this.changes.map((change) => change.id).join());
  readonly #latest = new Latest();

  /** Without an answer the bar keeps what it knows, and the next poll tries again. */
  load(): Promise<void> {
    return this.#latest.run({
      read: () => given(client.GET('/api/v1/showtime-changes')),
      onvalue: ({ changes }) => (this.changes = changes),
    });
  }

  clear(): void {
    this.#latest.cancel();
    this.changes = [];
  }
}

export const pending = new Pending();

/** Has the calling component reload whenever a change starts waiting, takes effect or is undone. */
export function followPending(reload: () => unknown): void {
  let known = untrack(() => pending.ids);
  $effect(() => {
    if (pending.ids === known) return;
    known = pending.ids;
    untrack(reload);
  });
}

export const kindOf = ({ new_state: state }: Schemas['PendingShowtime']): 'cancelled' | 'postponed' | 'moved' =>
  state === 'cancelled' || state === 'postponed' ? state : 'moved';
