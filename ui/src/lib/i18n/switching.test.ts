// A page may bring its own texts while the visitor changes the language.
import { expect, test, vi } from 'vitest';
import { read, told } from '$lib/api/problem';
import { addWords, loadWords, sayIf } from './words.svelte';

const delays = vi.hoisted(() => new Map<string, Promise<void>>());
vi.mock('virtual:languages', () => ({
  LANGUAGES: { en: 'English', de: 'Deutsch' },
  STAFF_LANGUAGES: ['en'],
  async importTexts(language: string, name: string) {
    await delays.get(`${language}/${name}`);
    return { default: { [name]: language } };
  },
}));

test('texts that are added while a language loads come in that language', async () => {
  await loadWords('en');
  await Promise.all([loadWords('de'), addWords('during')]);
  expect(sayIf('during')).toBe('de');
});

test('texts that arrive late do not bring the previous language back', async () => {
  await loadWords('en');
  let arrive!: () => void;
  delays.set('en/late', new Promise((resolve) => (arrive = resolve)));
  const added = addWords('late');
  await loadWords('de');
  arrive();
  await added;
  expect(sayIf('late')).toBe('de');
});

test('a refusal is shown, and the language can be changed, although the reasons cannot be loaded', async () => {
  await loadWords('en');
  const offline = Promise.reject(new Error('offline'));
  delays.set('en/reasons', offline).set('de/reasons', offline);
  const { problem } = await read({ code: 'conflict', reason: 'fund-closed', detail: 'the fund is closed' }, 409);
  expect(told({ ...problem, status: 409 })).toBe('problem.refused');
  await loadWords('de');
  expect(sayIf('base')).toBe('de');
});
