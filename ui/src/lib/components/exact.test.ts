//! Sums and times are what they are, whatever a browser's translation makes of the words around them.
import { expect, test } from 'vitest';

const VALUE = String.raw`\b(?:money|time|minutes)\(`;
/** In a text by itself, or put into one. */
const BARE = [new RegExp(String.raw`(?<![=\w$])\{[^{}<]*?${VALUE}`), new RegExp(String.raw`\b(?:say|tell|t)\('[\w.]+', \{[^{}]*${VALUE}`)];

test('no page shows a sum or a time that would be translated', () => {
  const sources = import.meta.glob('../../**/*.svelte', { query: '?raw', import: 'default', eager: true }) as Record<string, string>;
  const found = Object.entries(sources).flatMap(([file, text]) => {
    const markup = text.slice(text.lastIndexOf('</script>')).replace(/<style>[^]*/, '');
    // Attributes are no texts on the page, and an option can have no element within.
    const texts = markup.replace(/ [\w-]+="[^"]*"/g, (whole) => (whole === ' translate="no"' ? whole : '')).replace(/<option[^]*?<\/option>/g, '').replace(/translate="no"[^>]*>[^<]*/g, '');
    return BARE.flatMap((bare) => bare.exec(texts)?.[0] ?? []).map((what) => `${file}: ${what}`);
  });
  expect(found).toEqual([]);
});
