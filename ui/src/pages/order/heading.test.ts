import { beforeAll, expect, test } from 'vitest';
import { loadWords } from '../../i18n/words.svelte';
import * as season from '../../subscriptions/order';
import { headingOf } from './heading';
import type { OpenOrder } from './open-order.svelte';

const daysAgo = (days: number) => new Date(Date.now() - days * 86_400_000).toISOString();
function heading(order: object, more: object = {}): string {
  const whole = { refunds: [], history: [], placed_at: daysAgo(21), ...order };
  return headingOf({ order: whole, usable: [], seasonTickets: [], ...more } as unknown as OpenOrder, undefined);
}

beforeAll(() => loadWords('en'));

test('only an order that has just been paid is greeted', () => {
  const paid = (days: number) => heading({ state: 'paid', history: [{ step: 'paid', at: daysAgo(days) }] });
  expect([paid(0), paid(20)]).toEqual(['You’re booked!', 'Your tickets']);
});

test('a cancelled subscription is called so, although it was refunded', () => {
  const seasonTickets = [{ continuing: true, state: 'ended' }];
  expect(heading({ state: 'refunded' }, { season, seasonTickets })).toBe('Subscription cancelled');
});
