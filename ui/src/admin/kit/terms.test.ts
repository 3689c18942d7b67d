// The staff pages have one word for each thing; docs/glossary.md lists the English ones.
import { expect, test } from 'vitest';

const files = import.meta.glob<Record<string, string>>('../../../locales/*/admin*.json', {
  eager: true,
  import: 'default',
});

const TERMS: [language: string, term: string, synonyms: RegExp][] = [
  ['en', 'customer', /\bbuyer/i],
  ['en', 'performance', /showtime|\b(a|the) show\b|(#|\b(all|upcoming|selected|add)) dates?\b/i],
  ['en', 'cancel', /\bcall(ed|ing)? (it )?off/i],
  ['en', 'price band', /price (categor|group|tier)/i],
  ['en', 'promo code', /discount code|coupon/i],
  ['en', 'general admission', /free seating/i],
  ['en', 'continue, unless the subscriber renews', /renews every|renewed on invoice|renew by itself|renew for next/i],
  ['de', 'Kunde', /Käufer/],
  ['de', 'Termin', /Vorstellung|Aufführung/],
  ['de', 'Ticket', /Eintrittskarte|# Karten\b/],
  ['de', 'Spielort', /Spielstätte/],
  ['de', 'Preiskategorie', /Preis(gruppe|stufe)/],
  ['de', 'Freiticket', /Freikarte/],
  ['de', 'Aktionscode', /Rabattcode|Promo-?code/i],
  ['tr', 'müşteri', /\balıcılar /i],
  ['tr', 'gösterim', /seans|\btemsil(ler)?\b|# tarih\b/i],
  ['tr', 'fiyat kategorisi', /fiyat gru[bp]/i],
  ['tr', 'kupon', /(promosyon|indirim) kod/i],
];

/** The labels of figures, grouped by how they are calculated. */
const FIGURES = {
  'sales less refunds': ['reports.column.takings', 'month.step.sales', 'nav.takings'],
  'a till’s sales less the refunds that it paid out': ['till.takings'],
  'sales less refunds, today': ['programme.today.takings', 'sales.glance.today.takings'],
  'money received less paid back': ['month.net_receipts'],
  'the value of valid tickets': ['sales.takings', 'programme.takings'],
  'today’s orders less their refunds': ['programme.today.orders'],
  'tickets sold before returns': ['till.tickets.sold'],
  'tickets sold before returns, today': ['programme.today.sold', 'sales.glance.today'],
  'valid tickets': ['sales.tickets'],
  'valid tickets, today': ['programme.today.valid'],
  'the amount of sales': ['reports.column.sold'],
  'the number of sales': ['till.sales'],
  'an amount without VAT': ['month.net'],
  'money in less money out': ['reports.money.net'],
};

const textsIn = (language: string): [key: string, text: string][] =>
  Object.entries(files)
    .filter(([file]) => file.includes(`/${language}/`))
    .flatMap(([, words]) => Object.entries(words));

test.each(['en', 'de', 'tr'])('in %s, each figure has one label that no other figure has', (language) => {
  const texts = Object.fromEntries(textsIn(language));
  const labels = Object.values(FIGURES).map((keys) => [...new Set(keys.map((key) => texts[key]))]);
  expect(labels.filter((same) => same.length > 1 || !same[0])).toEqual([]);
  expect(labels.flat().filter((label, nth, all) => all.indexOf(label) !== nth)).toEqual([]);
});

test.each([
  ['en', /takings/i],
  ['de', /Einnahmen/],
  ['tr', /hasılat/i],
])('the month end in %s speaks of takings only in the steps that start from them', (language, takings) => {
  const others = textsIn(language).filter(([key]) => key.startsWith('month.') && !key.startsWith('month.step'));
  expect(others.filter(([, text]) => takings.test(text))).toEqual([]);
});

test('a manager’s pages leave the accountant’s names for money alone', () => {
  const ofManager = textsIn('en').filter(([key]) => /^(programme|sales|reports|till)\./.test(key));
  const names = /Net receipts|Revenue earned|Paid in advance|Deferred revenue|Money received|Received|Gross/;
  expect(ofManager.filter(([, text]) => names.test(text))).toEqual([]);
});

test.each(TERMS)('the texts in %s have no other word for “%s”', (language, _term, synonyms) => {
  const texts = textsIn(language);
  expect(texts.length).toBeGreaterThan(0);
  expect(texts.filter(([, text]) => synonyms.test(text.replace(/\{\w+\}/g, '#')))).toEqual([]);
});
