import { beforeAll, expect, test } from 'vitest';
import { loadWords } from '$lib/i18n/words.svelte';
import { headingOf, isEmailCheckDue } from './heading';
import type { OpenOrder } from './open-order.svelte';

const daysAgo = (days: number) => new Date(Date.now() - days * 86_400_000).toISOString();
function heading(order: object): string {
  const whole = { refunds: [], history: [], placed_at: daysAgo(21), ...order };
  return headingOf({ order: whole } as unknown as OpenOrder, undefined);
}

beforeAll(() => loadWords('en'));

test('only an order that has just been paid is greeted', () => {
  const paid = (days: number) =>
    heading({ state: 'paid', status: 'booked', history: [{ step: 'paid', at: daysAgo(days) }] });
  expect([paid(0), paid(20)]).toEqual(['You’re booked!', 'Your tickets']);
});

/** The seconds after paying at which a page that asks every eight seconds reads the order again. */
function checks(isDelayed: (second: number) => boolean, more: object = {}): number[] {
  const [seconds, order] = [[0], { state: 'paid', history: [], placed_at: new Date(0).toISOString(), ...more }];
  for (let second = 0; second < 7_200; second += 8) {
    const last = seconds.at(-1) ?? 0;
    if (isEmailCheckDue({ ...order, email_delayed: isDelayed(last) } as never, last * 1_000, second * 1_000))
      seconds.push(second);
  }
  return seconds.slice(1);
}

test('a paid order is read again until its e-mail would be late, and then ever more rarely while it is', () => {
  expect(checks(() => false)).toEqual([40, 80, 120]);
  expect(checks((second) => second > 60 && second < 200)).toEqual([40, 80, 120, 184, 280]);
  expect(checks(() => true).length).toBeLessThan(12);
  expect(checks(() => false, { state: 'cancelled' })).toEqual([]);
});
