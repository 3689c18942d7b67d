import { expect, test } from 'vitest';
import { drillDown, EVERYTHING, fileOf, type Filter, filterOf, openedAt, pinned, urlOf } from './filter';

const FULL: Filter = { by: 'tax', basis: 'played', from: '2027-01-01', until: '2027-01-31', time_zone: 'Etc/GMT+1', event: 'evt_1', showtime: 'sho_1', index: '42' };

test('a filter survives its URL, which leaves out the defaults', () => {
  expect(filterOf(urlOf(FULL).split('?')[1] ?? '')).toEqual(FULL);
  expect(urlOf(filterOf('?by=colour&basis=never'))).toBe('/admin/reports?by=event');
});

test('only an address without filters opens this month', () => {
  expect(openedAt('', '2027-02-10')).toEqual({ ...EVERYTHING, from: '2027-02-01', until: '2027-02-28' });
  expect(openedAt(urlOf(EVERYTHING).split('?')[1] ?? '', '2027-02-10')).toEqual(EVERYTHING);
  expect(openedAt('?time_zone=UTC&index=7', '2027-02-10')).toEqual({ ...EVERYTHING, time_zone: 'UTC', index: '7' });
});

test('a pinned report names its index and time zone', () => {
  expect(urlOf(pinned(EVERYTHING, { index: 0, time_zone: 'UTC' }))).toBe('/admin/reports?time_zone=UTC&index=0');
});

test('rows lead to more detail at the same index', () => {
  expect(drillDown({ ...EVERYTHING, index: '7' }, 'evt_1')).toMatchObject({ by: 'showtime', event: 'evt_1', index: '7' });
  expect([drillDown(EVERYTHING, ''), drillDown(FULL, '1900')]).toEqual([undefined, undefined]);
});

test('the journal takes only the period and the index from the filter', () => {
  expect(fileOf('journal', FULL, 'csv', 'de')).toEqual({
    path: '/api/v1/ledger?from=2027-01-01&until=2027-01-31&time_zone=Etc%2FGMT%2B1&index=42&format=csv&language=de',
    name: 'journal_2027-01-01_2027-01-31_42.csv',
  });
});
