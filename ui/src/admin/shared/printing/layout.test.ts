import { expect, test } from 'vitest';
import { isCodeCut, type Layout, layoutOf, pageRule, roomFor, standard } from './layout';

test('whatever was stored gives a usable layout', () => {
  expect(layoutOf(undefined)).toEqual(standard());
  const odd = layoutOf({ paper: 'napkin', width: 5_000, height: null, fields: { title: { x: -3, y: '1', size: 12, shown: false } } } as unknown as Layout);
  expect([odd.paper, odd.width, odd.height, odd.fields.title, odd.fields.code]).toEqual(['a4', 300, 51, { shown: false, x: 0, y: 9, size: 12 }, standard().fields.code]);
});

test('text stops before the code, or else before the edge', () => {
  const layout = standard();
  expect(roomFor(layout, 'title')).toBe(88);
  layout.fields.title.y = 46;
  expect(roomFor(layout, 'title')).toBe(132);
});

test('a code that does not fit is noticed', () => {
  expect([isCodeCut(standard()), isCodeCut({ ...standard(), width: 120 })]).toEqual([false, true]);
});

test('ticket stock sets the size of the page', () => {
  expect(pageRule({ paper: 'stock', width: 86, height: 54 })).toBe('@page { size: 86mm 54mm; margin: 0; }');
});
