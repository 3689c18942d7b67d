import { expect, test } from 'vitest';
import { percent } from './format';
import { loadWords } from './words.svelte';

test.each([
  ['en', '20%', '7.25%'],
  ['de', '20\u00a0%', '7,25\u00a0%'],
  ['tr', '%20', '%7,25'],
] as const)('a percentage in %s', async (language, whole, exact) => {
  await loadWords(language);
  expect([percent(0.2), percent(0.0725, 2)]).toEqual([whole, exact]);
});
