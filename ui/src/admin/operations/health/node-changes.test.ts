import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { isDrainRefused, isRemovalRefused } from './node-changes';

test.each<[Schemas['NodeHealth']['state'][], boolean, boolean]>([
  [['up', 'up', 'up'], false, false],
  [['up', 'up', 'down'], true, true],
  [['down', 'up', 'up'], false, false],
  [['up', 'up', 'drained'], true, false],
  [['up', 'drained', 'drained'], true, true],
  [['up', 'up'], false, false],
  [['up'], false, true],
  [['up', 'up', 'up', 'down'], true, false],
  [['up', 'up', 'up', 'up', 'down'], false, false],
])('for the first of %j, draining is refused: %s, and removing: %s', (states, drain, removal) => {
  const nodes = states.map((state, index) => ({ id: String(index), role: 'follower' as const, state }));
  expect([isDrainRefused(nodes, '0'), isRemovalRefused(nodes, '0')]).toEqual([drain, removal]);
});
