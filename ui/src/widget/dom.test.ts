//! Patching keeps the elements that stay, and recovers from a browser's translation.
import { expect, test } from 'vitest';
import { h, patch } from './dom';

test('an element keeps its identity while those before it come and go', () => {
  const root = document.createElement('div');
  patch(root, [false, h('button.main', { 'aria-disabled': true, hidden: true }, 'Add'), 'end']);
  const button = root.querySelector('button');
  patch(root, [h('p', {}, '<b>Taken</b>'), h('button.main', { 'aria-disabled': false, hidden: false }, 'Checkout')]);
  expect(root.querySelector('button')).toBe(button);
  expect(root.innerHTML).toBe('<p>&lt;b&gt;Taken&lt;/b&gt;</p><button class="main" aria-disabled="false">Checkout</button>');
});

test('translated text stays until it changes', () => {
  const root = document.createElement('p');
  patch(root, ['2 tickets']);
  root.replaceChildren(Object.assign(document.createElement('font'), { textContent: '2 billets' }));
  patch(root, ['2 tickets']);
  expect(root.textContent).toBe('2 billets');
  patch(root, ['3 tickets']);
  expect(root.textContent).toBe('3 tickets');
});
