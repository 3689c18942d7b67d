//! What an unfinished import has created. The list is also in the browser's storage, so that it can be removed after a tab was closed.
import { store, stored } from '$lib/api/storage';
import { type Made, remove, type Step } from './steps';

export class Journal {
  made: Made[] = $state.raw([]);
  /** After a removal: what had to stay because it is in use. */
  stayed: Made[] | undefined = $state.raw();
  progress: { doing: 'creating' | 'removing'; done: number; of: number } | undefined = $state.raw();
  private stopped = false;

  constructor(private readonly key: string) {
    this.made = stored<Made[]>(key, []);
  }
  private write(made: Made[]): void {
    store(this.key, (this.made = made));
  }

  /** Runs the steps in order. Returns false if it was stopped. */
  async create(steps: Step[]): Promise<boolean> {
    [this.stopped, this.stayed] = [false, undefined];
    try {
      for (const [done, { run, ...thing }] of steps.entries()) {
        this.progress = { doing: 'creating', done, of: steps.length };
        const id = await run();
        this.write([...this.made, { ...thing, id }]);
        if (this.stopped) return false;
      }
      return true;
    } finally {
      this.progress = undefined;
    }
  }
  stop(): void {
    this.stopped = true;
  }

  /** Removes everything, the newest first. If this fails, the rest stays on the list. */
  async remove(): Promise<void> {
    const [all, stayed] = [this.made.toReversed(), [] as Made[]];
    try {
      for (const [done, one] of all.entries()) {
        this.progress = { doing: 'removing', done, of: all.length };
        if (!(await remove(one))) stayed.push(one);
        this.write(this.made.slice(0, -1));
      }
      if (all.length) this.stayed = stayed;
    } finally {
      this.progress = undefined;
    }
  }
  keep(): void {
    this.write([]);
  }
}
