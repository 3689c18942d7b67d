import { expect, test } from 'vitest';
import { isComplete, movedPresales, presalesOf, rowsOf, sharedPresales } from './presale-form';

const zone = 'Europe/Berlin';
const friends = { scheme: 's', from: '2027-03-01T09:00:30Z' };
const press = { voucher: 'v', from: '2027-03-02T09:00:00Z' };
const on_sale_from = '2027-03-05T09:00:00Z';
const both = { zone, on_sale_from, presales: [{ ...friends, name: 'Friends' }, press] };
const one = { zone, on_sale_from, presales: [friends] };

test('rows that are left alone change no performance, even if the performances differ', () => {
  const rows = rowsOf([both, one]);
  expect(rows).toEqual([
    { who: 'scheme:s', from: '2027-03-01T10:00' },
    { who: 'voucher:v', from: '', differs: true },
  ]);
  expect(rows.every(isComplete)).toBe(true);
  expect([presalesOf(rows, both), presalesOf(rows, one)]).toEqual([[friends, press], [friends]]);
});

test('a time is the venue’s, and a row that is removed goes', () => {
  expect(presalesOf([{ who: 'package:p', from: '2027-07-01T10:00' }], both)).toEqual([
    { package: 'p', from: '2027-07-01T08:00:00.000Z' },
  ]);
  expect(['', '0202-07-01T10:00'].some((from) => isComplete({ who: 'package:p', from }))).toBe(false);
});

test('a copy keeps the time on the clock, and leaves out presales that the general sale has overtaken', () => {
  expect(movedPresales({ ...both, on_sale_from: press.from }, 28)).toEqual([
    { scheme: 's', from: '2027-03-29T08:00:00.000Z' },
  ]);
  expect(movedPresales({ ...both, on_sale_from: null }, 28)).toEqual([]);
});

test('a new performance gets the presales that its run shares', () => {
  expect(sharedPresales([both, one, { zone }], '2027-03-05T09:00:00.000Z')).toEqual([friends]);
  expect(sharedPresales([both, one], '2027-03-06T09:00:00Z')).toEqual([]);
});
