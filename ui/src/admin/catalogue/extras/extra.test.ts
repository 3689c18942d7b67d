import { expect, test } from 'vitest';
import { draftOf, emptyDraft, readDraft, usualAmong } from './extra';

const wine = { ...emptyDraft('EUR', ['evt_1']), name: ' Wine ', price: '6,50', vat: '20' };

test('amounts and rates may have a decimal comma, and empty fields clear their values', () => {
  const variants = [
    { name: 'red', price: '' },
    { name: '', price: '' },
    { name: 'sparkling', price: '8,5' },
  ];
  const { body, faults } = readDraft({ ...wine, vat: '7,7', variants });
  expect(faults).toEqual([]);
  expect(body).toMatchObject({ name: 'Wine', price: { amount: 650 }, vat_rate: 770, stock: null });
  expect(body.variants).toEqual([{ name: 'red' }, { name: 'sparkling', price: { amount: 850, currency: 'EUR' } }]);
});

test('a rate and a stock of zero are not taken for empty fields', () => {
  const { body } = readDraft({ ...wine, vat: '0', stock: '0' });
  expect(body).toMatchObject({ vat_rate: 0, stock: 0 });
  expect(readDraft(draftOf(body)).body).toEqual(body);
});

test('a new extra needs a rate, even off sale', () => {
  expect(emptyDraft('EUR', []).vat).toBe('');
  expect(readDraft({ ...wine, vat: ' ' }).faults).toEqual(['vat']);
  expect(readDraft({ ...wine, vat: '', isOffered: false }).faults).toEqual(['vat']);
});

test('an extra that never had a rate can only be taken off sale without one', () => {
  const draft = draftOf({ ...readDraft(wine).body, vat_rate: null });
  expect(readDraft(draft).faults).toEqual(['vat']);
  expect(readDraft({ ...draft, isOffered: false })).toMatchObject({ faults: [], body: { vat_rate: null } });
});

test('each field that cannot be read is named', () => {
  const variants = [
    { name: 'red', price: 'x' },
    { name: 'red ', price: '' },
  ];
  const { faults } = readDraft({ ...wine, name: '', price: '', vat: '101', stock: '-1', closes: '1.5', variants });
  expect(faults).toEqual(['name', 'price', 'variant.0.price', 'variant.1.name', 'vat', 'stock', 'closes']);
});

test('an extra is usual if it is on sale with most events', () => {
  const wine = { events: ['a', 'b'], offered: true };
  const others = [
    { events: ['a', 'past'], offered: true },
    { ...wine, offered: false },
  ];
  expect(usualAmong([wine, ...others], ['a', 'b', 'c'])).toEqual([wine]);
  expect(usualAmong([wine], [])).toEqual([]);
});

test('events without extras do not count, but what only one of several has is not usual', () => {
  const wine = { events: ['a', 'b'], offered: true };
  const programme = { events: ['a'], offered: true };
  expect(usualAmong([wine, programme], ['a', 'b', 'c', 'd', 'e'])).toEqual([wine]);
  expect(usualAmong([programme], ['a', 'b'])).toEqual([]);
  expect(usualAmong([programme], ['a'])).toEqual([programme]);
});
