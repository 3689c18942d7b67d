//! Keys of the pages for staff: `Ctrl K` finds, `/` goes to the search of the list, `G` and a letter to a page. Single letters work
//! outside text fields only, and can be switched off: who speaks to the computer would set them off by talking.
import { device } from '$lib/api/storage';

const OFF = 'usher.letters-off';
/** The second letter must follow the first within this time. */
const PAIR_MS = 1_500;

export const letters = $state({ on: device.get(OFF) === undefined });
export function setLetters(on: boolean): void {
  letters.on = on;
  device.set(OFF, on ? undefined : '1');
}

const writes = (target: EventTarget | null): boolean => target instanceof Element && !!target.closest('input:not([type=checkbox], [type=radio]), select, textarea, [contenteditable], dialog[open], [role=grid]');

/** Whether a key is a letter for the page, and not text for a field. */
export const isLetter = (event: KeyboardEvent): boolean => letters.on && !event.ctrlKey && !event.metaKey && !event.altKey && !event.defaultPrevented && !writes(event.target);

/** What the frame does with a key. */
export function listen({ find, to }: { find: () => void; to: (key: string) => boolean }): (event: KeyboardEvent) => void {
  let began = -PAIR_MS;
  return (event) => {
    if ((event.ctrlKey || event.metaKey) && !event.shiftKey && event.key.toLowerCase() === 'k') {
      event.preventDefault();
      return find();
    }
    if (!isLetter(event)) return;
    const key = event.key.toLowerCase();
    const second = event.timeStamp - began < PAIR_MS;
    began = -PAIR_MS;
    if (second && to(key)) return event.preventDefault();
    if (key === 'g') began = event.timeStamp;
    const search = document.querySelector<HTMLElement>('main [type=search]');
    if (key !== '/' || !search) return;
    event.preventDefault();
    search.focus();
  };
}
