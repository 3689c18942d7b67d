import { expect, test } from 'vitest';
import { CREATE, type Here, suggested } from './shows';
import { read } from './testing';

const start = (day: number) => ({ at: `2027-01-${day}T19:30`, utc: `2027-01-${day}T18:30Z` });
const here = (id: string, title: string, day: number, ...earlier: number[]): Here => ({
  id,
  title,
  venue: 'Barn',
  cancelled: false,
  ...start(day),
  earlier: earlier.map(start),
});
const matches = (lines: string[], dates: Here[]) =>
  suggested(read(['Event,Date', ...lines].join('\n')).shows, dates, ['Barn'], '2027-01-15');
const MOVED = here('moved', 'Lear', 28, 10, 21);

test.each(['2027-01-21 19:30', '2027-01-21', '2027-01-21T18:30:00Z', '2027-01-10 19:30', '2027-01-28 19:30'])(
  'a performance that has moved is found at %s',
  (when) => expect(matches([`Lear,${when}`], [MOVED])).toEqual(['moved']),
);

test('a time at which it never was is a new performance', () => {
  expect(matches(['Lear,2027-01-21 15:00'], [MOVED])).toEqual([CREATE]);
});

test('staff choose if another performance has taken its place, unless the title decides', () => {
  expect(matches(['Lear,2027-01-21 19:30'], [MOVED, here('now', 'Lear', 21)])).toEqual(['']);
  expect(matches([',2027-01-21 19:30'], [MOVED, here('now', 'Faust', 21)])).toEqual(['']);
  expect(matches(['Lear,2027-01-21 19:30'], [MOVED, here('now', 'Faust', 21)])).toEqual(['moved']);
});

test('staff choose if the file has both the old and the new start', () => {
  expect(matches(['Lear,2027-01-21 19:30', 'Lear,2027-01-28 19:30'], [MOVED])).toEqual(['', 'moved']);
});
