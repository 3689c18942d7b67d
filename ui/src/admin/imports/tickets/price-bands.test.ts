import { expect, test } from 'vitest';
import type { Entry } from '$admin/shared/spreadsheets/columns';
import { type Confirmed, pricesOf } from './price-bands';
import { read } from './testing';

const CATEGORIES = { all: ['Front', 'Back'], of: ({ section }: Entry) => [section] };

/** A line is a day, a band, a type and a price. Each is a sold ticket, unless it is a programme. */
function priced(lines: string[], answer?: Confirmed, isProgramme = false) {
  const rows = lines.map((line, nth) => `${isProgramme ? '' : `T${nth}`},Lear,2027-01-0${line}`);
  const dates = read(['Code,Event,Date,Section,Ticket type,Price', ...rows].join('\n')).shows.map((of) => of.entries);
  const run = (confirmed = {}) => pricesOf('', dates, CATEGORIES, { currency: 'EUR', type: 'Standard', confirmed });
  const bands = [...new Set(run().flatMap((date) => date.bands))];
  const types = run(Object.fromEntries(bands.map(({ key }) => [key, answer]))).map(({ tiers }) =>
    tiers
      .flatMap((tier) => tier.ticket_types ?? [])
      .map(({ name, price, hidden }) => `${name} ${price.amount / 100}${hidden ? ' hidden' : ''}`),
  );
  return { suggested: bands.map(({ suggested }) => suggested && suggested / 100), types };
}

test('nothing has a price until staff give one', () => {
  expect(priced(['1,Front,Adult,40', '1,Front,Adult,40'])).toEqual({ suggested: [40], types: [[]] });
});

test("a band with only children's tickets gets the event's full price type, and the child's stays hidden", () => {
  const lines = ['1,Front,Adult,40', '1,Front,Adult,40', '1,Back,Child,10', '1,Back,Child,10'];
  expect(priced(lines, { price: '25' })).toEqual({
    suggested: [40, undefined],
    types: [['Adult 25', 'Adult 25', 'Child 10 hidden']],
  });
});

test('other types go on sale if staff tick them, but never free ones or those without a price', () => {
  const lines = ['1,Back,Child,10', '1,Back,Press,0', '1,Back,Senior,'];
  expect(priced(lines, { price: '25', offered: ['Child', 'Press', 'Senior'] }).types).toEqual([
    ['Standard 25', 'Child 10', 'Press 0 hidden', 'Senior 25 hidden'],
  ]);
});

test.each([
  ['one ticket', ['7'], undefined],
  ['free tickets', ['0', '0'], undefined],
  ['no prices', ['', ''], undefined],
  ['an odd ticket among others', ['30', '30', '99'], 30],
  ['more unnamed discounts than full prices', ['10', '10', '10', '30', '30'], 30],
])('the suggestion for %s', (_, prices, suggested) => {
  expect(priced(prices.map((price) => `1,Back,,${price}`)).suggested).toEqual([suggested]);
});

test('a performance is asked about separately if several of its tickets had another price', () => {
  const lines = ['1,Back,,30', '1,Back,,30', '2,Back,,35', '2,Back,,35', '3,Back,,7'];
  expect(priced(lines).suggested).toEqual([30, 35]);
});

test("a programme's prices need no confirming, but a performance does not borrow another's", () => {
  const lines = ['1,Back,Child,10', '1,Back,Adult,20', '1,Back,Press,0', '2,Back,,'];
  expect(priced(lines, undefined, true)).toEqual({
    suggested: [20],
    types: [['Adult 20', 'Child 10', 'Press 0 hidden'], []],
  });
});
