import { expect, test, vi } from 'vitest';
import { countTooSoon } from './transfer-cut-off';

// Loading the session would ask a node who is signed in.
vi.mock('$admin/shared/session/session.svelte', () => ({}));

test('a performance is too soon for a transfer from the cut-off until it begins', () => {
  const now = Date.parse('2030-01-10T12:00:00Z');
  const on = (day: string, state: 'on_sale' | 'draft' | 'cancelled') => ({
    starts_at: `2030-01-${day}T12:00:00Z`,
    state,
  });
  const dates = [
    on('09', 'on_sale'),
    on('11', 'on_sale'),
    on('12', 'cancelled'),
    on('19', 'draft'),
    on('20', 'on_sale'),
  ];
  expect(countTooSoon(dates, 10, now)).toBe(2);
  expect(countTooSoon(dates, 0, now)).toBe(0);
});
