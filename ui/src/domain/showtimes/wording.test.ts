// E-mails, PDFs, calendar files and wallet passes are tested on the same cases, in api/documents/src/format.rs.
import { expect, test } from 'vitest';
import 'texts:order';
import { inWords } from './rows';
import { feeName, money } from '$lib/i18n/format';
import cases from '$lib/i18n/wording-cases.json';
import { loadWords, sayIf } from '$lib/i18n/words.svelte';

test.each(['en', 'de', 'tr'] as const)(
  'amounts, seats and words in %s read as the server writes them',
  async (language) => {
    await loadWords(language);
    for (const amount of cases.amounts) expect(money(amount)).toBe(amount[language]);
    for (const row of cases.seats) {
      expect(inWords(row.numbers.map((number) => `${row.section} ${row.row}-${number}`))).toEqual([row[language]]);
    }
    for (const [key, word] of Object.entries(cases.words)) expect(sayIf(key)).toBe(word[language]);
    expect([feeName('Fees'), feeName('Postage')]).toEqual([cases.words.fees[language], 'Postage']);
  },
);
