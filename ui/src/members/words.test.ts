import { expect, test } from 'vitest';
import de from './members-de.json';
import en from './members-en.json';
import tr from './members-tr.json';

const valuesOf = (words: Record<string, string>) =>
  Object.entries(words).map(([key, text]) => [key, text.match(/\{\w+\}/g)?.sort()]);

test.each([de, tr])('every language has the same texts and values', (words) => {
  expect(valuesOf(words)).toEqual(valuesOf(en));
});
