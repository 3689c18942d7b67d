import { expect, test, vi } from 'vitest';
import { type Search, upcoming } from './programme';

const dates = vi.hoisted(() => [
  { id: 'played', state: 'closed', starts_at: '2020-01-01T19:00:00Z' },
  { id: 'overdue', state: 'postponed', starts_at: '2020-01-02T19:00:00Z' },
  { id: 'postponed', state: 'postponed', starts_at: '2099-01-01T19:00:00Z' },
  { id: 'cancelled', state: 'cancelled', starts_at: '2099-01-02T19:00:00Z' },
  { id: 'next', state: 'on_sale', starts_at: '2099-01-03T19:00:00Z' },
]);
vi.mock('$admin/shared/example/example.svelte', () => ({}));
vi.mock('$admin/shared/session/session.svelte', () => ({ organization: () => undefined }));
vi.mock('$lib/api/client', () => ({
  given: (answer: unknown) => answer,
  client: {
    GET: (_: string, { params: { query } }: { params: { query: Search } }) => ({
      items: dates.filter(({ state, starts_at }) => query.state?.includes(state) && starts_at >= (query.from ?? '')),
    }),
  },
}));

test('a postponed performance is still to come, whatever its old date, and follows those that have a date', async () => {
  expect((await upcoming()).map(({ id }) => id)).toEqual(['next', 'overdue', 'postponed']);
});
