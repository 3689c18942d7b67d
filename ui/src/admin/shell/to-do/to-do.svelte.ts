import { repeat } from '$admin/kit/repeat.svelte';
import { may } from '$admin/shared/session/session.svelte';
import { type Chore, SOURCES } from './to-do-sources';

const EVERY_MS = 60_000;

/** What waits for the person who is signed in. Create it while a component is initialised. */
export class Chores {
  readonly #sources = $state(
    SOURCES.filter(({ right }) => may(right)).map((source) => ({
      ...source,
      chores: undefined as Chore[] | undefined,
      hasFailed: false,
    })),
  );
  readonly isLoading = $derived(this.#sources.some(({ chores, hasFailed }) => !chores && !hasFailed));
  /** Empty while loading, or each answer would move the rows under the pointer. */
  readonly all = $derived(
    this.isLoading
      ? []
      : this.#sources.flatMap(({ chores = [], isUrgent }) => chores.map((chore) => ({ ...chore, isUrgent }))),
  );
  readonly hasFailed = $derived(this.#sources.some(({ hasFailed }) => hasFailed));

  constructor() {
    for (const source of this.#sources) {
      repeat(source.everyMs ?? EVERY_MS, async () => {
        const chores = await source.read().catch(() => undefined);
        source.hasFailed = !chores;
        if (chores) source.chores = chores;
      });
    }
  }
}
