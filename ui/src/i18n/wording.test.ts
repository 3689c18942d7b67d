// E-mails, PDFs, calendar files and wallet passes are tested on the same cases, in api/documents/src/format.rs.
import { expect, test } from 'vitest';
import { inWords } from '../show/rows';
import de from './de.json';
import en from './en.json';
import { feeName, money } from './format';
import tr from './tr.json';
import cases from './wording-cases.json';
import { sayIf, setWords } from './words.svelte';

const WORDS = { en, de, tr };

test.each(['en', 'de', 'tr'] as const)('amounts, seats and words in %s read as the server writes them', (language) => {
  setWords(language, WORDS[language]);
  for (const amount of cases.amounts) expect(money(amount)).toBe(amount[language]);
  for (const row of cases.seats) {
    expect(inWords(row.numbers.map((number) => `${row.section} ${row.row}-${number}`))).toEqual([row[language]]);
  }
  for (const [key, word] of Object.entries(cases.words)) expect(sayIf(key)).toBe(word[language]);
  expect([feeName('Fees'), feeName('Postage')]).toEqual([cases.words.fees[language], 'Postage']);
});
