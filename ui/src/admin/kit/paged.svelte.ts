// A list that is read a page at a time. An answer to an older search is dropped.
import type { Problem } from '$lib/api/problem';
import { here } from '$lib/navigation/router.svelte';
import { Latest } from './latest';

type PageQuery = { limit: number; cursor?: string };
type Read<T> = (query: PageQuery) => Promise<{ items: T[]; next_cursor?: string | null }>;

const PAGE = 50;

export class Paged<T> {
  items: T[] | undefined = $state.raw();
  next: string | undefined = $state();
  problem: Problem | undefined = $state.raw();
  /** For a search whose pages can end early: it then goes on by itself. */
  fillsPages = false;
  #read: Read<T> | undefined;
  #isStarted = false;
  readonly #latest = new Latest();
  /** Reading goes on until there are this many items. After Back or a reload, these are as many as were shown. */
  #wanted = $state(0);
  readonly #step = here.steps;

  constructor(read?: Read<T>) {
    this.#read = read;
  }

  /** Starts from the first page: of another search, or of the same one again. */
  load(read?: Read<T>): Promise<void> {
    this.#read = read ?? this.#read;
    this.#want(PAGE);
    return this.#page(undefined);
  }

  more(): Promise<void> {
    const shown = this.items?.length ?? 0;
    this.#want(shown + PAGE);
    if (this.next) history.replaceState({ shown: shown + PAGE }, '');
    return this.#page(this.next);
  }

  get isFilling(): boolean {
    return !!this.next && (this.items?.length ?? 0) < this.#wanted;
  }

  #want(count: number): void {
    const restored = this.#isStarted ? undefined : (history.state as { shown?: number } | null)?.shown;
    this.#wanted = restored ?? (this.fillsPages ? count : 0);
    this.#isStarted = true;
  }

  #page(cursor: string | undefined): Promise<void> {
    return this.#latest.run({
      read: async () => this.#read?.({ limit: PAGE, ...(cursor ? { cursor } : {}) }),
      onvalue: async (page) => {
        if (!page) return;
        this.items = [...(cursor ? (this.items ?? []) : []), ...page.items];
        [this.next, this.problem] = [page.next_cursor ?? undefined, undefined];
        if (this.isFilling && this.#step === here.steps) await this.#page(this.next);
      },
      onproblem: (problem) => (this.problem = problem),
    });
  }
}
