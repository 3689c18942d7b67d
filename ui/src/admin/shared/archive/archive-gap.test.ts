// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { parseGap } from './archive-gap.svelte';

test('the header names the number of lost orders and their dates', () => {
  const [from, to] = ['2026-03-01T09:30:00Z', '2026-04-12T18:00:00.250Z'];
  expect(parseGap(`orders=150, from="${from}", to="${to}"`)).toEqual({ orders: 150, from, to });
});

test.each([null, '', 'orders=150'])('the header %j names no gap', (header) => {
  expect(parseGap(header)).toBeUndefined();
});
