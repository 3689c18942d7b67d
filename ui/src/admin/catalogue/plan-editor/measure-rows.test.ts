import { expect, test } from 'vitest';
import { insert, partsOf } from './edit';
import { BLOCK, block, type BlockOf, respace } from './layout';
import { layoutOf, numberingOf } from './measure-rows';
import { SCHEMES } from './numbering';
import { emptyPlan, type Plan, seatsOf } from './plan';

function draw(more: Partial<BlockOf>) {
  const rows = block({ ...BLOCK, seats: [18, 20, 22, 24], ...more }, { x: 500, y: 200 });
  return insert(emptyPlan('Hall', 'A', 'Stage'), [{ id: 's', name: 'Stalls', rows, areas: [], extra: {} }]);
}

test('an aisle added to a selection lies where it does in a new block', () => {
  const across = (plan: Plan) => seatsOf(plan).map(({ x }) => Math.round(x));
  expect(across(respace(...draw({}), { aisles: [12] }))).toEqual(across(draw({ hasCentreAisle: true })[0]));
});

test.each(SCHEMES)('the numbering %s is recognised', (scheme) => {
  expect(numberingOf(partsOf(...draw({ scheme, first: 3 })))).toEqual({ scheme, first: 3 });
});

test('a new block shows the curve, spacing and aisles that it was drawn with', () => {
  const layout = layoutOf(partsOf(...draw({ bend: 30, aisles: [6] })), { x: 500, y: 60 });
  expect(layout?.curve).toBeCloseTo(30);
  expect(layout?.gap).toBeCloseTo(BLOCK.gap);
  expect(layout?.aisles).toEqual([6]);
});
