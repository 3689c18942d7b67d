//! The desk's shortcuts. Letters also work in fields for numbers, because the focus is nearly always in one.
import { isLetter, letters } from '$admin/shared/navigation/shortcuts.svelte';

/** The digit must follow `+` within this time. */
const PAIR_MS = 1_500;

/** Whether letters go into this element as text. */
export const isText = (target: EventTarget | null): boolean => target instanceof Element && target.matches('select, input:not([type=checkbox], [type=radio], [inputmode=numeric], [inputmode=decimal])');

/** `actions` are by lower-case letter, `escape`, or `+` and a digit. */
export function shortcuts(actions: Record<string, (event: KeyboardEvent) => unknown>): (event: KeyboardEvent) => void {
  let plus = -PAIR_MS;
  return (event) => {
    // Holding Enter down must not run through a whole sale.
    if (event.key === 'Enter' && event.repeat) return event.preventDefault();
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog[open]')) return;
    const { target } = event;
    // Autofill sends events without a key.
    let key = event.key?.toLowerCase() ?? '';
    const field = target instanceof HTMLInputElement ? target : undefined;
    const inNumber = letters.on && !!field?.matches('[inputmode=numeric], [inputmode=decimal], [data-keys]');
    if (key === 'escape' ? field?.type === 'search' && field.value : !inNumber && !isLetter(event)) return;
    if (inNumber && (key === 'g' || key === '/')) {
      // These belong to the frame, which ignores keys in fields.
      event.preventDefault();
      field?.blur();
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
      return;
    }
    if (key === '+') {
      plus = event.timeStamp;
      return event.preventDefault();
    }
    if (/^\d$/.test(key) && event.timeStamp - plus < PAIR_MS) [key, plus] = [`+${key}`, -PAIR_MS];
    if (!Object.hasOwn(actions, key)) return;
    event.preventDefault();
    if (!event.repeat) actions[key]?.(event);
  };
}
