//! A page that the browser translates stays true: what changes is shown, and nothing of what was there before.
import { flushSync, mount } from 'svelte';
import { expect, test } from 'vitest';
import Sample from './Translated.test.svelte';
import { followTranslation } from './translated';

/** Replaces texts as translators do: `<font>` in `<font>` in their place, but for what is not to be translated. */
const WAYS = {
  'instead of the text': (text: Text, font: Element) => text.replaceWith(font),
  'before the text, which goes then': (text: Text, font: Element) => {
    text.before(font);
    text.remove();
  },
  'after it has gone': (text: Text, font: Element) => {
    const [parent, next] = [text.parentNode, text.nextSibling];
    text.remove();
    parent?.insertBefore(font, next);
  },
  'around the text': (text: Text, font: Element) => {
    text.before(font);
    const words = font.textContent;
    font.firstElementChild?.replaceChildren(text);
    text.data = words ?? '';
  },
};
function translate(root: Node, put: (text: Text, font: Element) => void): void {
  for (const node of [...root.childNodes]) {
    if (node instanceof Text && node.data.trim()) {
      const [outer, inner] = [document.createElement('font'), document.createElement('font')];
      inner.textContent = node.data.toUpperCase();
      outer.append(inner);
      put(node, outer);
    } else if (node instanceof Element && node.getAttribute('translate') !== 'no') translate(node, put);
  }
}
const seen = () => new Promise((done) => setTimeout(done));

test.each(Object.entries(WAYS))('a translation put %s', async (_, put) => {
  const root = document.createElement('div');
  document.body.replaceChildren(root);
  followTranslation(root);
  const sample = mount(Sample, { target: root }) as { set: (to: number) => void };
  const shown = () => root.textContent?.replace(/\s+/g, ' ').trim();
  flushSync();
  expect(shown()).toBe('two seats, free for all. Pay €2.00 now. few of them');
  translate(root, put);
  await seen();
  expect(shown()).toBe('TWO SEATS, FREE FOR ALL. PAY €2.00 NOW. FEW OF THEM');
  flushSync(() => sample.set(3));
  await seen();
  // What did not change stays translated; which that is, depends on the translator.
  expect(shown()?.toLowerCase()).toBe('three seats, free for all. pay €3.00 now. many');
  expect(shown()).toMatch(/^three .*€3.00 NOW. many$/);
  translate(root, put);
  await seen();
  flushSync(() => sample.set(2));
  await seen();
  expect(shown()?.toLowerCase()).toBe('two seats, free for all. pay €2.00 now. few of them');
});
