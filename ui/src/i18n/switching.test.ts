// A page may bring its own texts while the visitor changes the language.
import { expect, test } from 'vitest';
import { addWords, loadWords, sayIf } from './words.svelte';

const loaders = (key: string, englishIsLoaded?: Promise<void>) => ({
  en: () => Promise.resolve(englishIsLoaded).then(() => ({ default: { [key]: 'English' } })),
  de: () => Promise.resolve({ default: { [key]: 'Deutsch' } }),
  tr: () => Promise.resolve({ default: { [key]: 'Türkçe' } }),
});

test('texts that are added while a language loads come in that language', async () => {
  await loadWords('en');
  await Promise.all([loadWords('de'), addWords(loaders('during'))]);
  expect(sayIf('during')).toBe('Deutsch');
});

test('texts that arrive late do not bring the previous language back', async () => {
  await loadWords('en');
  let arrive!: () => void;
  const added = addWords(loaders('late', new Promise((resolve) => (arrive = resolve))));
  await loadWords('de');
  arrive();
  await added;
  expect(sayIf('late')).toBe('Deutsch');
});
