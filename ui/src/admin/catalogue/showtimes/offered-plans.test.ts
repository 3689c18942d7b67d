import { expect, test } from 'vitest';
import { offeredPlans } from './offered-plans';

const plans = ['Hall · Hamlet', 'Hall · Hamlet', 'Hall · cabaret', 'Hall', 'Hall'].map((name, id) => ({
  name,
  id: `${id}`,
}));
const offered = (used: string[], all = plans) => offeredPlans(all, used, ['Hamlet']).map(({ id }) => id);

test('a new event gets neither earlier versions nor the copies of other events', () =>
  expect(offered([])).toEqual(['2', '3']));
test('an event keeps the plans that it uses', () => expect(offered(['1', '4'])).toEqual(['1', '2', '3', '4']));
test('a copy is offered once its original is gone', () => expect(offered([], plans.slice(0, 2))).toEqual(['0']));
