// What the server says about an input. It is read again whenever the input changes, and late answers are dropped.
import { onDestroy, untrack } from 'svelte';
import type { Problem } from '$lib/api/problem';
import { repeat } from './repeat.svelte';
import { Latest } from './latest';

type Options<T> = {
  /** How long a changed input has to stay the same before it is read, for input that is typed. */
  waitMs?: number;
  /** Reads again at this interval, while somebody looks at the page and `isPaused` does not say otherwise. */
  everyMs?: number;
  isPaused?: () => boolean;
  /** Called with each answer that counts, just before it becomes the value. */
  onvalue?: (value: T) => void;
};

/** Create it while a component is initialised. It ends with that component. */
export class Query<T, Input = unknown> {
  problem: Problem | undefined = $state.raw();
  isLoading = $state(false);

  #answer: { input: Input; value: T } | undefined = $state.raw();
  #isEnded = false;
  readonly #input: Input | undefined;
  readonly #latest = new Latest();

  /** Only what `input` uses is watched. While it returns undefined, nothing is read and there is no value. */
  constructor(
    input: () => Input | undefined,
    private readonly read: (input: Input, signal: AbortSignal) => Promise<T>,
    private readonly options: Options<T> = {},
  ) {
    this.#input = $derived(input());
    let waitMs = 0;
    $effect(() => {
      void this.#input;
      // While somebody types, a refusal stays until the next answer, so that it does not flicker.
      void untrack(() => (waitMs ? this.#load(waitMs) : this.reload()));
      waitMs = options.waitMs ?? 0;
    });
    if (options.everyMs) {
      repeat(options.everyMs, async () => {
        if (!this.isLoading && !options.isPaused?.()) await this.#load();
      });
    }
    onDestroy(() => {
      this.#isEnded = true;
      this.#latest.cancel();
    });
  }

  /** For what depends on no input. */
  static of<T>(read: () => Promise<T>, options?: Options<T>): Query<T, null> {
    return new Query<T, null>(
      () => null,
      () => read(),
      options,
    );
  }

  /** The last answer, which may be for an older input. It stays, so that nothing disappears while the next one loads. */
  get value(): T | undefined {
    return this.#answer?.value;
  }
  /** Whether `value` is for the input as it is now. Nothing may be confirmed on the strength of any other preview. */
  get isCurrent(): boolean {
    return !!this.#answer && this.#answer.input === this.#input;
  }
  get current(): T | undefined {
    return this.isCurrent ? this.value : undefined;
  }

  readonly reload = (): Promise<void> => {
    this.problem = undefined;
    return this.#load();
  };

  /** Shows what a write has answered. A read that is under way may be older, and is dropped. */
  set(value: T): void {
    this.#latest.cancel();
    if (this.#isEnded || this.#input === undefined) return;
    [this.#answer, this.problem, this.isLoading] = [{ input: this.#input, value }, undefined, false];
  }

  async #load(waitMs = 0): Promise<void> {
    if (this.#isEnded) return;
    const input = this.#input;
    this.isLoading = input !== undefined;
    if (input === undefined) {
      this.#answer = this.problem = undefined;
      return this.#latest.cancel();
    }
    await this.#latest.run({
      waitMs,
      read: (signal) => this.read(input, signal),
      onvalue: (value) => {
        this.options.onvalue?.(value);
        [this.#answer, this.problem, this.isLoading] = [{ input, value }, undefined, false];
      },
      onproblem: (problem) => ([this.problem, this.isLoading] = [problem, false]),
    });
  }
}
