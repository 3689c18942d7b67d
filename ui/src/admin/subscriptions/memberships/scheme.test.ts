import { expect, test } from 'vitest';
import { type Draft, draftOf, emptyDraft, readDraft } from './scheme';

const read = (typed: Partial<Draft>) => readDraft({ ...emptyDraft('EUR'), name: 'Friends', price: '40', ...typed });

test('a scheme is the same after it has been through the form', () => {
  const { body, faults } = read({ vat: '7', discount: 'percent', value: '12,5', excluded: ['e'], types: ['t'] });
  expect(faults).toEqual([]);
  expect(body).toMatchObject({ price: { amount: 4_000 }, vat_rate: 700, discount: { basis_points: 1_250 } });
  expect(readDraft(draftOf({ ...body, vat_rate_chosen: true }, 'GBP')).body).toEqual(body);
});

test('a scheme with a price needs a rate, which may be zero', () => {
  expect(read({}).faults).toEqual(['vat']);
  expect(read({ vat: '0' })).toMatchObject({ faults: [], body: { vat_rate: 0 } });
});

test('a rate that nobody chose is neither shown nor sent', () => {
  const saved = read({ vat: '0' }).body;
  expect(draftOf({ ...saved, vat_rate_chosen: true }, 'EUR').vat).toBe('0');
  const draft = draftOf({ ...saved, vat_rate_chosen: false }, 'EUR');
  expect(draft.vat).toBe('');
  expect(readDraft(draft).faults).toEqual(['vat']);
  for (const change of [{ isOffered: false }, { isSold: false }]) {
    const { body, faults } = readDraft({ ...draft, ...change });
    expect(faults).toEqual([]);
    expect(JSON.stringify(body)).not.toContain('vat_rate');
  }
});

test('a discount clears the other kinds', () => {
  const fixed_price = { amount: 0, currency: 'EUR' };
  expect(read({ discount: 'fixed', value: '0' }).body.discount).toEqual({
    basis_points: null,
    amount: null,
    fixed_price,
  });
});

test('only the fields that are shown can be wrong', () => {
  expect(read({ isSold: false, price: 'x', vat: 'x', tickets: '' })).toMatchObject({
    faults: [],
    body: { price: null },
  });
  expect(read({ price: '', months: '0', discount: 'percent', value: '0', tickets: '0' }).faults).toEqual([
    'months',
    'price',
    'vat',
    'value',
    'tickets',
  ]);
});
