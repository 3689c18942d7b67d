import { expect, test } from 'vitest';
import { openAtTop } from './open-dialog';

/** Opens a dialog in which the browser focuses `control`, and scrolls by `scrollTop` to show it. */
function open(control: string, scrollTop: number) {
  const dialog = document.createElement('dialog');
  dialog.innerHTML = `<h2>Remove?</h2>${control}`;
  document.body.replaceChildren(dialog);
  dialog.showModal = () => {
    dialog.querySelector('button')?.focus();
    dialog.scrollTop = scrollTop;
  };
  openAtTop(dialog);
  return [document.activeElement?.textContent, dialog.scrollTop];
}

test('a long dialog opens at its title', () => {
  expect(open('<button>Remove</button>', 400)).toEqual(['Remove?', 0]);
});

test('so does one that is not ready yet, and may still grow', () => {
  expect(open('<button data-dismiss>Go back</button>', 0)).toEqual(['Remove?', 0]);
});

test('a short one can be confirmed with Enter', () => {
  expect(open('<button>Remove</button>', 0)).toEqual(['Remove', 0]);
});
