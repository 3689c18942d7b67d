// What each form changes of a performance.
import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { editsOf, type Form, type Kind, KINDS, newForm } from './change-form';

const showtime = (more: object = {}) =>
  ({
    id: 'a',
    starts_at: '2027-03-27T18:30:00Z',
    zone: 'Europe/Vienna',
    state: 'on_sale',
    ...more,
  }) as Schemas['Showtime'];
const patches = (kind: Kind, typed: Partial<Form>, all = [showtime()]) =>
  editsOf({ ...newForm(kind, all), ...typed }, all)?.map((edit) => edit.patch);

test('a cancelled performance only comes back when that is asked for, and loses its reason', () => {
  const all = KINDS.flatMap((kind) => patches(kind, { opens: 'now' }, [showtime({ state: 'cancelled' })]) ?? []);
  expect(all).toEqual([{ state: 'on_sale', reason: '' }]);
  expect(patches('reinstate', {})).toEqual([]);
});

test('a run moves by the days of its first performance, and postponed ones go back on sale', () => {
  const run = [showtime({ starts_at: '2027-03-28T13:00:00Z', state: 'postponed' }), showtime({ state: 'closed' })];
  expect(patches('postponed', { hasNewDate: true, day: '2027-04-03' }, run)).toEqual([
    { starts_at: '2027-04-03T17:30:00.000Z' },
    { starts_at: '2027-04-04T13:00:00.000Z', state: 'on_sale' },
  ]);
});

test('a postponed performance stays so until it has another date', () => {
  for (const kind of ['postponed', 'time'] as const)
    expect(patches(kind, {}, [showtime({ state: 'postponed' })])).toEqual([{}]);
});

test('sales open at once, on a day, or some days before each performance', () => {
  expect(patches('opening', { opens: 'now' })).toEqual([{ on_sale_from: null }]);
  expect(patches('opening', { opensAt: '2027-01-11T10:00' })).toEqual([{ on_sale_from: '2027-01-11T09:00:00.000Z' }]);
  expect(patches('opening', { opens: 'before', daysBefore: 14 })).toEqual([
    { on_sale_from: '2027-03-13T09:00:00.000Z' },
  ]);
});

test('a half-typed form has no preview', () => {
  expect(patches('postponed', { hasNewDate: true, day: '0020-04-03' })).toBeUndefined();
  expect(patches('opening', { opens: 'before', daysBefore: null })).toBeUndefined();
  expect(patches('time', { clock: '' })).toBeUndefined();
});

test('a postponed performance only comes back when that is asked for, and a draft comes back as one', () => {
  const postponed = [showtime({ state: 'postponed' })];
  expect([patches('on_sale', {}, postponed), patches('closed', {}, postponed)]).toEqual([[], []]);
  expect(patches('reinstate', {}, postponed)).toEqual([{ state: 'on_sale', reason: '' }]);
  const draft = [showtime({ state: 'postponed', was_draft: true })];
  expect(patches('reinstate', {}, draft)).toEqual([{ state: 'draft', reason: '' }]);
});
