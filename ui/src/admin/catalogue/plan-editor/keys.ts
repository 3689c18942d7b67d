//! What keys do on a plan. Letters and numbers work as on all pages for staff: outside text fields, unless they are switched off.
import { isLetter } from '$admin/shared/navigation/shortcuts.svelte';
import { type Drawing, TOOLS, type Tool } from './drawing.svelte';
import { inSection, move } from './edit';
import { seatsOf } from './plan';
import { towards } from './snap';

type Does = { fit(): void; zoom(factor: number): void; reveal(): void; cancel(): boolean; add(tool: Tool): void };
const ARROWS: Record<string, [number, number]> = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
/** How far an arrow moves, in the plan's own unit; with Shift. */
export const [STEP, STRIDE] = [1, 10];
/** After `G` a letter leads to another page. */
const PAIR_MS = 1_500;

const inField = (target: EventTarget | null): boolean => target instanceof Element && !!target.closest('input:not([type=checkbox], [type=radio]), select, textarea, dialog[open]');

export function keysOf(drawing: Drawing, sheet: () => Does | undefined): (event: KeyboardEvent) => void {
  let leaves = -PAIR_MS;
  const commands: Record<string, () => void> = {
    z: () => drawing.undo(), y: () => drawing.redo(), d: () => drawing.copyBehind(), c: () => drawing.copy(), v: () => drawing.paste(),
    x: () => { drawing.copy(); drawing.takeOut(); },
    a: () => drawing.choose(drawing.plan.sections.flatMap(inSection)),
  };
  const arrow = ([dx, dy]: [number, number], chooses: boolean, far: boolean) => {
    if (!chooses) return drawing.change(move(drawing.plan, drawing.chosen, dx * (far ? STRIDE : STEP), dy * (far ? STRIDE : STEP)), drawing.chosen, 'move');
    const seats = seatsOf(drawing.plan);
    const last = [...drawing.chosen].at(-1);
    const from = seats.find(({ id }) => id === last);
    const next = from ? towards(seats, from, dx, dy) : towards(seats, drawing.plan.focal, 0, 1) ?? seats[0];
    if (next) drawing.choose(far ? [...[...drawing.chosen].filter((id) => id !== next.id), next.id] : [next.id]);
    sheet()?.reveal();
  };
  return (event) => {
    if (event.defaultPrevented || inField(event.target)) return;
    const ctrl = event.ctrlKey || event.metaKey;
    const key = event.key.toLowerCase();
    const does = (what: () => void) => {
      event.preventDefault();
      what();
    };
    const way = ARROWS[event.key];
    if (way && !event.altKey && event.target instanceof Element && (event.target === document.body || event.target.id === 'main' || event.target.closest('[role=application]'))) return does(() => arrow(way, ctrl || !drawing.chosen.size, event.shiftKey));
    if (ctrl && !event.altKey) {
      const command = key === 'z' && event.shiftKey ? commands.y : event.shiftKey ? undefined : commands[key];
      // Whoever has marked text on the page copies that.
      if (command && !(key === 'c' && getSelection()?.toString())) does(command);
      return;
    }
    // Without a pointer: what the tool at hand draws is put below the rest.
    if (event.key === 'Enter' && event.target instanceof Element && event.target.matches('[role=application]') && drawing.tool !== 'select' && drawing.tool !== 'paint') return does(() => sheet()?.add(drawing.tool));
    if (event.key === 'Delete' || event.key === 'Backspace') return does(() => drawing.takeOut());
    if (event.key === 'Escape') {
      if (!sheet()?.cancel()) {
        if (drawing.tool === 'select') drawing.choose([]);
        drawing.tool = 'select';
      }
      return;
    }
    if (!isLetter(event)) return;
    const second = event.timeStamp - leaves < PAIR_MS;
    leaves = key === 'g' ? event.timeStamp : -PAIR_MS;
    if (second) return;
    const tool = (Object.keys(TOOLS) as Tool[]).find((one) => TOOLS[one] === key);
    if (tool) does(() => (drawing.tool = tool));
    else if (key === '0') does(() => sheet()?.fit());
    else if (/^[1-9]$/.test(key)) does(() => drawing.paintWith(Number(key) - 1));
    else if (key === '+' || key === '-') does(() => sheet()?.zoom(key === '+' ? 1.4 : 1 / 1.4));
  };
}
