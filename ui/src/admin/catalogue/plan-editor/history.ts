//! Undoing and redoing, without end: plans share all that did not change between them.

type Step<T> = { readonly now: T; readonly kind: string; readonly at: number };
/** Changes of one kind that follow each other so quickly are one step: an arrow that is held, a number that is typed. */
const ONE_WITHIN_MS = 1_000;

export class History<T> {
  private done: Step<T>[];
  private undone: Step<T>[] = [];

  constructor(first: T) {
    this.done = [{ now: first, kind: '', at: 0 }];
  }

  get now(): T {
    return (this.done[this.done.length - 1] as Step<T>).now;
  }
  get canUndo(): boolean {
    return this.done.length > 1;
  }
  get canRedo(): boolean {
    return this.undone.length > 0;
  }

  /** Something was done; without a `kind` it is a step of its own. */
  add(now: T, kind = '', at = Date.now()): void {
    const last = this.done[this.done.length - 1] as Step<T>;
    if (kind && last.kind === kind && at - last.at < ONE_WITHIN_MS && !this.undone.length) this.done.pop();
    this.done.push({ now, kind, at });
    this.undone = [];
  }
  /** What one comes back to is a little different: nothing that is undone by itself. */
  amend(now: T): void {
    this.done.push({ ...(this.done.pop() as Step<T>), now });
  }
  undo(): T {
    if (this.canUndo) this.undone.push(this.done.pop() as Step<T>);
    return this.now;
  }
  redo(): T {
    const next = this.undone.pop();
    if (next) this.done.push({ ...next, kind: '' });
    return this.now;
  }
}
