import { describe, expect, test } from 'vitest';
import { compile, formsOf, isForStaff, languages, namesIn, read } from './locales.mjs';

const COMPLETE = ['de', 'tr'];
const valuesIn = (...texts) => [...new Set(texts.join().match(/\{\w+\}/g))].sort();
const keysOf = (language, name) => [...formsOf(read(language, name)).keys()];

describe.each(languages())('%s', (language) => {
  const categories = new Intl.PluralRules(language).resolvedOptions().pluralCategories;

  test('is named by its tag, as in pt-BR', () => expect(Intl.getCanonicalLocales(language)).toEqual([language]));

  test('has only the files, keys and values of English, and its own plural forms', () => {
    expect(namesIn('en')).toEqual(expect.arrayContaining(namesIn(language)));
    const mistakes = namesIn(language).flatMap((name) => {
      const english = formsOf(read('en', name));
      return [...formsOf(read(language, name))].flatMap(([key, forms]) => {
        const mistake = (what) => `${name}.json, ${key}: ${what}`;
        if (!english.has(key)) return mistake('English has no such key');
        if (Object.values(forms).some((text) => typeof text !== 'string')) return mistake('keys must not be nested');
        if (Object.keys(forms).some((form) => !categories.includes(form)))
          return mistake(`the forms are ${categories}`);
        if (!forms.other && !forms.many) return mistake('the form `other` is missing');
        const [own, wanted] = [forms, english.get(key)].map((all) => valuesIn(...Object.values(all)));
        return `${own}` === `${wanted}` ? [] : mistake(`the values are ${wanted}`);
      });
    });
    expect(mistakes).toEqual([]);
  });
});

test.each(COMPLETE)('%s has every text', (language) => {
  const written = (of, name) => Object.entries(read(of, name)).flatMap(([key, text]) => (text.trim() ? key : []));
  for (const name of namesIn('en')) expect(written(language, name).sort(), name).toEqual(written('en', name).sort());
});

/** What staff read in their own words in parts that buyers see, too. */
const STAFFS_OWN = ['state.cancelled', 'state.postponed', 'ticket.code', 'refund.done', 'waitlist', 'order'];

test('files that are loaded together leave each other’s texts as they are', () => {
  const base = new Set(keysOf('en', 'base'));
  const others = namesIn('en').filter((name) => name !== 'base');
  const replaced = others.flatMap((name) => keysOf('en', name).filter((key) => base.has(key)));
  expect(replaced.sort()).toEqual(STAFFS_OWN.toSorted());
  const repeatedIn = (names) => {
    const keys = names.flatMap((name) => keysOf('en', name)).sort();
    return keys.filter((key, nth) => key === keys[nth - 1]);
  };
  expect(repeatedIn(others.filter(isForStaff))).toEqual(['state.draft']);
  expect(repeatedIn(others.filter((name) => !isForStaff(name) && name !== 'widget'))).toEqual([]);
});

test('English fills the gaps, with a singular that only 1 has', () => {
  const english = { a: 'A', b: 'B', c_one: 'one C', c_other: 'Cs', d_one: 'one D', d_other: 'Ds' };
  const polish = { a: 'pl A', b: '', c_one: 'pl C', c_few: 'pl Cy', c_many: 'pl Ców', d_one: 'pl D', d_few: '' };
  expect(compile('pl', polish, english)).toEqual({
    ...{ a: 'pl A', b: 'B' },
    ...{ c: 'pl Ców', 'c#one': 'pl C', 'c#few': 'pl Cy' },
    ...{ d: 'Ds', 'd#1': 'one D' },
  });
});

test.each([
  ['admin', 'calledoff.running', /^\{n\} order /],
  ['admin-audit', 'did.hold_changed', /\{n\} seat /],
  ['admin-services', 'services.backup.shorter', /\{n\} day /],
])('in %s, %s has a singular', (name, key, singular) => {
  expect(formsOf(read('en', name)).get(key).one).toMatch(singular);
});
