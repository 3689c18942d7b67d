//! The browser's draw is the manual's, and a crowd does not ask all at once.
import { expect, test } from 'vitest';
import { hashOf, placeOf } from './draw';
import { pauseAfter, type Queue } from './place.svelte';

test('the example in the manual holds', async () => {
  const seed = 'ab'.repeat(32);
  expect(await hashOf(seed)).toBe('271a413bd339c5709fdceaec41f14f11e9fbfb5042d72d331c65f32b284cd09a');
  expect(await Promise.all([1, 2, 3, 4, 5, 6].map((number) => placeOf(seed, 'public', 5, number)))).toEqual([3, 2, 4, 5, 1, 6]);
});

test('people ask soon after the opening, but not in the same moment', () => {
  const queue = { state: 'gathering', opens_at: 'then', refresh_seconds: 10 } as Queue;
  expect([0, 1].map((random) => pauseAfter(queue, () => 500, random))).toEqual([1_500, 5_500]);
  expect([0, 1].map((random) => Math.round(pauseAfter(queue, () => 60_000, random)))).toEqual([9_000, 11_000]);
});
