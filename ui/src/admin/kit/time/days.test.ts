import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { cluster } from '$lib/api/clock';
import { dateOnly, dayAt, isThisYear, setHouseZone, startOf } from './days';

beforeEach(() => {
  vi.stubEnv('TZ', 'Pacific/Kiritimati');
  setHouseZone('Europe/Vienna');
});
afterEach(() => {
  vi.unstubAllEnvs();
});

test('the day changes at the house’s midnight, or at that of a venue', () => {
  const [before, after] = [Date.parse('2027-01-08T22:59:59Z'), Date.parse('2027-01-08T23:00:00Z')];
  expect([dayAt(before), dayAt(after)]).toEqual(['2027-01-08', '2027-01-09']);
  expect(dayAt(after, 'America/New_York')).toBe('2027-01-08');
  expect(dateOnly('2027-01-08T22:59:59Z')).toBe(dateOnly('2027-01-08', 'UTC'));
});

test.each([
  ['2027-03-28', '2027-03-27T23:00:00.000Z', '2027-03-28T22:00:00.000Z'],
  ['2027-10-31', '2027-10-30T22:00:00.000Z', '2027-10-31T23:00:00.000Z'],
])('%s, when the clocks change, lasts from midnight to midnight', (day, start, end) => {
  expect([startOf(day), startOf(day, 1)]).toEqual([start, end]);
});

test('a day whose midnight is skipped begins at one', () => {
  setHouseZone('America/Santiago');
  expect(startOf('2026-09-06')).toBe('2026-09-06T04:00:00.000Z');
});

test('a field without a day has no start', () => {
  expect(['', '20271-01-08'].map((day) => startOf(day, 1))).toEqual(['', '']);
});

test('the year is the venue’s', () => {
  cluster.learn('2026-12-31T22:00:00Z');
  expect(['2026-12-31T22:30:00Z', '2026-12-31T23:30:00Z'].map((at) => isThisYear(at, 'Europe/Vienna'))).toEqual([
    true,
    false,
  ]);
});

const sources = import.meta.glob<string>(['/src/admin/**/*.{ts,svelte}', '!**/*.test.ts', '!**/kit/time/days.ts'], {
  eager: true,
  query: '?raw',
  import: 'default',
});

test.each([
  ['its zone', /\b(localZone|yourTime|resolvedOptions|getTimezoneOffset)\b/],
  ['a part of a date', /\.[gs]et(FullYear|Month|Date|Day|Hours|Minutes)\(/],
  ['a date in words', /\.to(Locale)?(Date|Time)String\(|Date\([^()]*\)\.toLocaleString|DateTimeFormat\((?!.*timeZone)/],
  ['the time of a day and an hour', /new Date\([^(),]*,|(new Date|Date\.parse)\(`[^`]*T[^`Z]*[\d}]`\)/],
])('no staff page asks the browser for %s', (_, asks) => {
  // The import of spreadsheets builds times whose offset comes from the file.
  const found = Object.keys(sources).filter(
    (path) => path !== '/src/admin/imports/tickets/when.ts' && asks.test(sources[path] ?? ''),
  );
  expect(found).toEqual([]);
});
