//! What is said of dates, and that each leads on to what can be done with it.
import { expect, test } from 'vitest';
import type { Listed } from '$admin/shared/showtimes/programme';
import { filled, standing, ways } from './ways';

const NOW = Date.parse('2027-01-08T18:00:00Z');
const places = { free: 10, held: 0, sold: 90, blocked: 0 };
const date = (change: Partial<Listed>) => ({ id: 'sht_1', event: 'evt_1', title: 'Hamlet', starts_at: '2027-01-08T18:30:00Z', state: 'on_sale', event_state: 'published', places, price_tiers: [{ id: 'a', name: 'A', categories: ['Stalls'] }], ...change }) as Listed;
const keys = (of: Listed, categories?: string[]) => ways(of, NOW, categories).map(({ key }) => key).join('');
const first = (of: Listed, categories?: string[]) => ways(of, NOW, categories)[0];

test('the state says whether anybody can buy', () => {
  const over = { starts_at: '2027-01-08T12:00:00Z' };
  const cases: [Partial<Listed>, string][] = [[{}, 'on_sale'], [{ places: { ...places, free: 0 } }, 'full'], [{ on_sale_from: '2027-01-08T18:10:00Z' }, 'later'], [{ event_state: 'draft' }, 'hidden'], [over, 'over'], [{ ...over, ends_at: '2027-01-08T19:00:00Z' }, 'on_sale'], [{ ...over, state: 'cancelled' }, 'cancelled']];
  for (const [change, is] of cases) expect([change, standing(date(change), NOW)]).toEqual([change, is]);
});

test('what can be sold is sold; a full house is not, and at what is over nobody stands at the door', () => {
  expect([keys(date({})), keys(date({ places: { ...places, free: 0 } })), keys(date({ starts_at: '2027-01-01T18:30:00Z' }))]).toEqual(['shod', 'hod', 'ho']);
});

test('a date that is called off leads to its refunds, a postponed one to its new date', () => {
  expect(first(date({ state: 'cancelled' }))).toMatchObject({ href: '/admin/house/sht_1', name: 'programme.refund', n: 90 });
  expect(first(date({ state: 'postponed' }))?.href).toBe(`/admin/dates/evt_1?postponed=${date({}).id}`);
});

test('a draft says what is missing, prices first', () => {
  const draft = date({ state: 'draft', event_state: 'draft' });
  expect(first(draft, ['Stalls', 'Circle'])).toMatchObject({ href: '/admin/prices/evt_1', n: 1 });
  expect(first({ ...draft, price_tiers: [] }, ['Stalls'])?.name).toBe('programme.lacks.prices');
  expect(first(draft, ['Stalls'])?.href).toBe('/admin/event/evt_1');
  expect(ways(date({ state: 'draft' }), NOW, ['Stalls'])).toEqual([]);
});

test.each([
  [{ free: 1, held: 0, sold: 999, blocked: 0 }, 0, 99],
  [{ free: 0, held: 0, sold: 5, blocked: 0 }, 0, 100],
  [{ free: 0, held: 0, sold: 0, blocked: 0 }, 0, 0],
  [{ free: 69, held: 6, sold: 25, blocked: 20 }, 4, 29],
])('%j with %i reserved is %i percent full', (places, reserved, share) => expect(filled({ places, reserved })).toBe(share));
