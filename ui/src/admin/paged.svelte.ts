//! A list that is read a page at a time. An answer to an older search is dropped.
import { type Problem, problemOf } from '../api/problem';

type Query = { limit: number; cursor?: string };
type Read<T> = (query: Query) => Promise<{ items: T[]; next_cursor?: string | null }>;

const PAGE = 50;

export class Paged<T> {
  items: T[] | undefined = $state.raw();
  next: string | undefined = $state();
  problem: Problem | undefined = $state.raw();
  #read: Read<T> | undefined;
  #latest = 0;
  #pages = 0;
  /** After Back or a reload, the list is read as far as it was shown. */
  #pagesToRestore = (history.state as { pages?: number } | null)?.pages ?? 0;

  constructor(read?: Read<T>) {
    this.#read = read;
  }

  /** Starts from the first page: of another search, or of the same one again. */
  load(read?: Read<T>): Promise<void> {
    this.#read = read ?? this.#read;
    return this.#page(undefined);
  }

  more(): Promise<void> {
    if (this.next) history.replaceState({ pages: this.#pages + 1 }, '');
    return this.#page(this.next);
  }

  async #page(cursor: string | undefined): Promise<void> {
    const turn = ++this.#latest;
    try {
      const page = await this.#read?.({ limit: PAGE, ...(cursor ? { cursor } : {}) });
      if (!page || turn !== this.#latest) return;
      [this.items, this.next, this.problem] = [[...(cursor ? (this.items ?? []) : []), ...page.items], page.next_cursor ?? undefined, undefined];
      this.#pages = cursor ? this.#pages + 1 : 1;
      if (this.next && this.#pages < this.#pagesToRestore) await this.#page(this.next);
      else this.#pagesToRestore = 0;
    } catch (error) {
      if (turn === this.#latest) this.problem = problemOf(error);
    }
  }
}
