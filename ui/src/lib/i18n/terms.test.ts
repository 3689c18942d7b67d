// The shop, the staff pages and the refusals use the same words, and write percentages as `Intl` does.
import { expect, test } from 'vitest';

const files = import.meta.glob<Record<string, string>>('../../../locales/*/*.json', { eager: true, import: 'default' });

/** `where` is matched against `FILE:KEY`. */
const RULES: [language: string, term: string, wrong: RegExp, where?: RegExp][] = [
  [
    'en',
    'continue, unless the subscriber renews',
    /renews|won’t (be )?renew|we’ll renew/i,
    /^(subscriptions|renewal):/,
  ],
  ['en', 'cancel', /\bend (my|your) subscription/i, /^(subscriptions|renewal):/],
  ['de', 'Abo-Vorteil', /Abo-(Ermäßigung|Rabatt)/],
  ['de', 'USt.', /MwSt|Mehrwertsteuer|\bVAT\b/],
  ['de', 'Abokarte or Mitgliedskarte', /\bKarten?\b/, /^(subscriptions|renewal|members):/],
  ['de', 'zum Weiterverkauf anbieten', /Weiterverkauf (frei|zurück)(zu|ge)?geb/],
  ['de', 'anbieten', /(frei|zurück)(zu|ge)?geb/i, /\bresale|:season\.(perk\.)?give|:season\.(is|was|left)\./],
  ['de', '20 %, with a no-break space', /[\d}] ?%|%[\d{]/],
  ['fr', '20 %, with a no-break space', /[\d}] ?%|%[\d{]/],
  ['en', '20%', /[\d}]\s%|%[\d{]/],
  ['tr', '%20', /[\d}]\s?%(?![\d{])|%\s[\d{]/],
];

test.each(RULES)('the texts in %s write “%s”', (language, _term, wrong, where = /./) => {
  const texts = Object.entries(files).flatMap(([path, words]) => {
    const [, folder, name] = /([^/]+)\/([^/]+)\.json$/.exec(path) ?? [];
    return folder === language ? Object.entries(words).map(([key, text]) => [`${name}:${key}`, text] as const) : [];
  });
  // The settings' search terms list synonyms on purpose.
  expect(texts.filter(([key, text]) => where.test(key) && !key.endsWith('.also') && wrong.test(text))).toEqual([]);
});
