import { expect, test } from 'vitest';
import { eveningOf } from './evenings';

function evenings(...times: string[]): string[] {
  const slots = times.map((at) => ({ starts_at: `2031-05-${at}Z`, local_starts_at: `2031-05-${at}` }));
  return slots.map((slot) => eveningOf(slot, slots).slice(8));
}

test('slots that run on past midnight belong to that evening, and the next evening does not', () => {
  expect(evenings('17T23:30', '18T00:00', '18T02:00', '18T22:00')).toEqual(['17', '17', '17', '18']);
});

test('an evening ends with a gap of more than two hours, or at six', () => {
  expect(evenings('17T22:00', '18T00:01', '18T01:00')).toEqual(['17', '18', '18']);
  expect(evenings('17T23:59', '18T01:59', '18T03:59', '18T05:59', '18T06:00').join()).toBe('17,17,17,17,18');
});
