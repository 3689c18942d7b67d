//! The plan that is being drawn, what is chosen in it and with which tool; what was done, for undoing; and its draft in this browser.
import { device, stored } from '$lib/api/storage';
import { type Chosen, insert, remove, copy, widened } from './edit';
import { History } from './history';
import { BLOCK, type BlockOf, copyBehind } from './layout';
import { type Plan, ROW_GAP, read, type Section, write } from './plan';

/** With the letter that takes each. */
export const TOOLS = { select: 'v', paint: 'p', row: 'r', block: 'b', area: 'a', table: 'c', stage: 's', wall: 'w', text: 't' } as const;
export type Tool = keyof typeof TOOLS;
type Step = { readonly plan: Plan; readonly chosen: Chosen };

const DRAFT = 'usher.plan.';
/** A draft is kept once nothing has been done for so long. */
const PAUSE_MS = 400;
const CLIPBOARD = 'usher.plan-clipboard';
const NONE: Chosen = new Set();

export class Drawing {
  private readonly history: History<Step>;
  plan: Plan = $state.raw() as Plan;
  chosen: Chosen = $state.raw(NONE);
  tool: Tool = $state('select');
  /** Whether more is chosen with each click or tap: for who has no key to hold. */
  several = $state(false);
  /** The category that is painted with, and that new seats get, by its place in the list. */
  brush = $state(0);
  /** What the next block of rows is like. */
  block: BlockOf = $state.raw(BLOCK);
  tableSeats = $state(8);
  canUndo = $state(false);
  canRedo = $state(false);
  canPaste = $state(device.get(CLIPBOARD) !== undefined);
  /** When the draft was kept; whether this browser keeps none. */
  draft: { at: number; kept: boolean } | undefined = $state.raw();
  private timer: ReturnType<typeof setTimeout> | undefined;

  private saved: Plan = $state.raw() as Plan;

  constructor(private name: string, saved: Plan) {
    this.saved = saved;
    const draft = stored<{ at: number; plan: unknown } | undefined>(DRAFT + name, undefined);
    this.plan = draft ? read(draft.plan) : saved;
    if (draft) this.draft = { at: draft.at, kept: true };
    this.history = new History({ plan: this.plan, chosen: NONE });
  }

  get category(): string {
    return (this.plan.categories[this.brush] ?? this.plan.categories[0])?.name ?? '';
  }
  get changed(): boolean {
    return this.plan !== this.saved;
  }

  private show({ plan, chosen }: Step): void {
    [this.plan, this.chosen, this.canUndo, this.canRedo] = [plan, chosen, this.history.canUndo, this.history.canRedo];
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.keep(), PAUSE_MS);
  }
  /** Something was done. What is done again at once, of the same `kind`, is one step with it. */
  change(plan: Plan, chosen: Chosen = this.chosen, kind = '', at = Date.now()): void {
    if (plan === this.plan) return void (this.chosen = chosen);
    // Undoing brings back what was chosen before, too.
    this.history.amend({ plan: this.plan, chosen: this.chosen });
    this.history.add({ plan, chosen }, kind, at);
    this.show({ plan, chosen });
  }
  choose(chosen: Iterable<string>): void {
    this.chosen = new Set(chosen);
  }
  /** Chooses more; or less, if all of it is chosen already. */
  toggle(keys: readonly string[]): void {
    const gone = keys.every((key) => this.chosen.has(key)) ? new Set(keys) : undefined;
    this.choose(gone ? [...this.chosen].filter((key) => !gone.has(key)) : [...this.chosen, ...keys]);
  }
  widen(to: 'row' | 'section'): void {
    this.chosen = widened(this.plan, this.chosen, to);
  }
  undo(): void {
    if (this.history.canUndo) this.show(this.history.undo());
  }
  redo(): void {
    if (this.history.canRedo) this.show(this.history.redo());
  }

  takeOut(): void {
    if (this.chosen.size) this.change(remove(this.plan, this.chosen), NONE);
  }
  copyBehind(): void {
    if (this.chosen.size) this.change(...copyBehind(this.plan, this.chosen));
  }
  /** The clipboard is this browser's, so that one can paste into another plan. */
  copy(): void {
    if (!this.chosen.size) return;
    device.set(CLIPBOARD, JSON.stringify(copy(this.plan, this.chosen)));
    this.canPaste = true;
  }
  paste(): void {
    const copies = stored<Section[]>(CLIPBOARD, []);
    if (copies.length) this.change(...insert(this.plan, copies, ({ x, y }) => ({ x: x + ROW_GAP, y: y + ROW_GAP })));
  }
  paintWith(brush: number): void {
    if (!this.plan.categories[brush]) return;
    [this.brush, this.tool, this.chosen] = [brush, 'paint', NONE];
  }

  /** Keeps the draft; there is none of a plan that is as it was saved. */
  keep(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    const at = Date.now();
    const kept = device.set(DRAFT + this.name, this.changed ? JSON.stringify({ at, plan: write(this.plan) }) : undefined);
    this.draft = this.changed ? { at, kept } : undefined;
  }
  /** Before the page goes: what is not kept yet. */
  readonly leave = (): void => {
    if (this.timer !== undefined) this.keep();
  };
  /** Back to the plan as it was saved; that can be undone as well. */
  startOver(): void {
    this.change(this.saved, NONE);
  }
  /** It was saved as it is, as a version of its own: drafts are of that from here on. */
  isSaved(name: string): void {
    this.saved = this.plan;
    this.keep();
    this.name = name;
  }
}
