import { expect, test } from 'vitest';
import { namesOf, patchOf } from './translatable-names';

test('each name is listed once, and translated names that are no longer used come last', () => {
  const price = { amount: 100, currency: 'EUR' };
  const ticket_types = [{ id: 'c', name: 'Child', description: 'Up to 14', price }];
  const showtime = {
    price_tiers: [{ id: 's', name: 'Stalls', categories: [], ticket_types }],
    fees: [{ name: 'Post' }],
  };
  const names = namesOf([showtime, showtime], [{ label: 'Visit' }], { de: { Old: 'Alt', Child: 'Kind' } });
  expect(names.map(({ kind, text }) => `${kind} ${text}`)).toEqual([
    'type Child',
    'description Up to 14',
    'band Stalls',
    'fee Post',
    'link Visit',
    'unused Old',
  ]);
});

test('only changes are sent, and an emptied field removes its translation', () => {
  const edits = [
    { language: 'de', text: 'Child', value: 'Kind ' },
    { language: 'de', text: 'Old', value: ' ' },
    { language: 'tr', text: 'Child', value: 'Çocuk' },
    { language: 'en', text: 'constructor', value: '' },
  ];
  expect(patchOf({ de: { Old: 'Alt', Child: 'Kind' } }, edits)).toEqual({ de: { Old: null }, tr: { Child: 'Çocuk' } });
});
