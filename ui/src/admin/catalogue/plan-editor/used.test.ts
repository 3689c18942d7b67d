//! What a changed plan does to places that somebody has is told as the server would decide it.
import { expect, test } from 'vitest';
import { labelOf, nameKey } from './check';
import { addCategory, changeCategory, copy, inRow, insert, paint, remove, rowCalled } from './edit';
import { BLOCK, block } from './layout';
import { emptyPlan, type Plan } from './plan';
import { type Before, compare, effects, type Played } from './used';

/** Two rows of four, and an area for ten. */
const plan: Plan = {
  ...emptyPlan('Hall', 'Best', 'Stage'),
  sections: [{ id: 'S', name: 'Stalls', extra: {}, rows: block({ ...BLOCK, rows: 2, seats: [4], category: 'Best' }, { x: 0, y: 0 }), areas: [{ id: 'a', name: 'Pit', capacity: 10, category: 'Best', x: 0, y: 200, extra: {} }] }],
};
const before: Before = {
  categories: ['Best'], areas: [{ id: 'a', label: 'Pit', category: 'Best' }],
  seats: plan.sections[0]!.rows.flatMap(({ label, seats }) => seats.map(({ id, number }) => ({ id, category: 'Best', label: labelOf('Stalls', label, number) }))),
};
const date = (taken: number, states: number[], tiers: Record<string, string> = { Best: 't' }): Played => ({ taken: [taken], states: Uint8Array.from(before.seats, (_, i) => states[i] ?? 0), tiers: new Map(Object.entries(tiers).map(([name, id]) => [nameKey(name), id])) });
const [FREE, HELD, SOLD] = [0, 1, 2];
const dates = [date(4, [SOLD, HELD, FREE]), date(0, [SOLD]), date(0, [])];
const row = (label: string) => new Set(inRow(plan.sections[0]!, label));
const told = (to: Plan, of = dates) => effects(compare(to, before), of).map(({ kind, places, sold, dates }) => [kind, places, sold, dates]);

test('a seat that is gone is missed by whoever has it', () => {
  expect(told(plan)).toEqual([]);
  expect(told(remove(plan, row('B')))).toEqual([]);
  expect(told(remove(plan, row('A')))).toEqual([['lost', 2, 1, 2]]);
  expect(effects(compare(remove(plan, row('A')), before), dates)[0]!.labels).toEqual(['Stalls A-1', 'Stalls A-2']);
});
test('a seat that is drawn again under its label is found by that', () => {
  const [again] = insert(remove(plan, row('A')), copy(plan, row('A')));
  expect(told(again)).toEqual([]);
});
test('tickets of a row with another label are out of date', () => {
  expect(told(rowCalled(plan, row('A'), 'Z'))).toEqual([['renamed', 1, 1, 2]]);
});
test('a category without a price takes seats off sale, and nobody moves there', () => {
  const two = addCategory(plan, { name: 'New', color: '', extra: {} });
  expect(told(paint(two, row('A'), 'New'))).toEqual([['repriced', 2, 1, 2], ['unpriced', 4, 0, 3]]);
  expect(told(paint(two, row('B'), 'New'), [date(0, [SOLD], { Best: 't', NEW: 't' })])).toEqual([]);
});
test('a category that is only called otherwise keeps its price', () => {
  const to = compare(changeCategory(plan, 'Best', { name: 'Top', color: '', extra: {} }), before);
  expect([effects(to, dates), [...to.called]]).toEqual([[], [['Top', 'Best']]]);
});
test('an area needs room for what is sold of it', () => {
  const room = (capacity: number): Plan => ({ ...plan, sections: plan.sections.map((one) => ({ ...one, areas: one.areas.map((area) => ({ ...area, capacity })) })) });
  expect([told(room(4)), told(room(3)), told({ ...plan, sections: plan.sections.map((one) => ({ ...one, areas: [] })) })]).toEqual([[], [['areas', 1, 1, 1]], [['areas', 1, 1, 1]]]);
});
