import { expect, test } from 'vitest';
import { CODE, GIFT, MESSAGE, mostOf, type Offer, readTyped, typedOf } from './line-form';
import { bodyOf, obstacleOf, totalOf } from './wanted-lines';

const euros = (amount: number) => ({ amount, currency: 'EUR' });
const extra = {
  description: '',
  closes_at: '',
  on_sale: true,
  whole_event: false,
  one_per_ticket: false,
  variants: [],
};
const variants = [{ name: 'red' }, { name: 'sparkling', price: euros(850) }];
const wine = { ...extra, id: 'wine', name: 'Wine', price: euros(650), variants, left: 3 };
const book = { ...extra, id: 'book', name: 'Programme', price: euros(400), one_per_ticket: true };
const performance = { id: 's', name: '', tickets: 2, extras: [wine, book] };
const roof = { id: 'roof', name: 'Roof', amounts: [], description: '', offered: true, organization: '', version: 1 };
const offer: Offer = { currency: 'EUR', performances: [performance], funds: [roof], hasGift: true };

test('what is typed becomes the lines of an order, and can be edited again', () => {
  const typed = {
    's/wine/red': '2',
    's/wine/sparkling': '1',
    's/book/': '0',
    roof: '2,5',
    [GIFT]: '20',
    [CODE]: ' CARD-4821 ',
    [MESSAGE]: 'Hi',
  };
  const { lines, wrong } = readTyped(offer, typed);
  expect([totalOf(lines), wrong]).toEqual([1300 + 850 + 250 + 2000, []]);
  expect(bodyOf(lines)).toEqual({
    extras: [
      { id: 'wine', showtime: 's', variant: 'red', quantity: 2 },
      { id: 'wine', showtime: 's', variant: 'sparkling', quantity: 1 },
    ],
    donations: [{ fund: 'roof', amount: 250 }],
    gift: { amount: 2000, message: 'Hi', code: 'CARD-4821' },
  });
  expect(readTyped(offer, typedOf(lines, 'EUR')).lines).toEqual(lines);
  expect(bodyOf([])).toEqual({});
});

test('variants share the stock, and earlier purchases count towards one per ticket', () => {
  const typed = { 's/wine/red': '2', 's/wine/sparkling': '2', 's/book/': '3', roof: 'five' };
  expect(readTyped(offer, typed).wrong).toEqual(['s/wine/sparkling', 's/book/', 'roof']);
  expect(mostOf({ ...performance, owned: [{ extra: 'book', quantity: 2, refunded: 1 }] }, book)).toBe(1);
});

test.each([
  ['extra', 'free', undefined],
  ['extra', 'invoice', undefined],
  ['donation', 'free', 'free'],
  ['donation', 'invoice', 'invoice'],
  ['donation', 'gift', undefined],
  ['gift_voucher', 'gift', 'gift'],
  ['gift_voucher', 'card', undefined],
] as const)('%s paid by %s has the obstacle %s, also as one part of the payment', (kind, way, obstacle) => {
  expect(obstacleOf([{ kind }], { way, tenders: [] })).toBe(obstacle);
  expect(obstacleOf([{ kind }], { way: 'cash', tenders: [{ method: way }] })).toBe(obstacle);
});
