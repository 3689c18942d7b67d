// Answers can overtake each other, so only the latest request counts. Pages use this through `Query`.
import { type Problem, problemOf } from '$lib/api/problem';

type Request<T> = {
  /** The signal is aborted once the request no longer counts, so that one of several steps can stop early. */
  read: (signal: AbortSignal) => Promise<T>;
  onvalue?: (value: T) => unknown;
  onproblem?: (problem: Problem) => unknown;
  waitMs?: number;
};

export class Latest {
  #controller: AbortController | undefined;
  #newest: Promise<void> | undefined;

  /** Takes the place of the request before it, whose callbacks are then never called. It resolves once the latest is done. */
  run<T>(request: Request<T>): Promise<void> {
    const done: Promise<void> = attempt(request, this.start()).then(() =>
      this.#newest === done ? undefined : this.#newest,
    );
    return (this.#newest = done);
  }

  /** For work that `run` does not fit, such as writes that wait in a queue. It counts until its signal is aborted. */
  start(): AbortSignal {
    this.cancel();
    this.#controller = new AbortController();
    return this.#controller.signal;
  }

  cancel(): void {
    this.#controller?.abort();
  }
}

async function attempt<T>({ read, onvalue, onproblem, waitMs }: Request<T>, signal: AbortSignal): Promise<void> {
  if (waitMs) await new Promise((resolve) => setTimeout(resolve, waitMs));
  if (signal.aborted) return;
  try {
    const value = await read(signal);
    if (!signal.aborted) await onvalue?.(value);
  } catch (error) {
    if (!signal.aborted) onproblem?.(problemOf(error));
  }
}
