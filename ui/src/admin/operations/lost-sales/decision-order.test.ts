import { expect, test } from 'vitest';
import { planOf, Queue } from './decision-order';
import type { Sale } from '$admin/shared/lost-sales/sales';

const euros = (amount: number) => ({ amount, currency: 'EUR' });
const sale = (id: string, obstacle: string | null = null, more: Partial<Sale> = {}) =>
  ({ id, kind: 'tickets', obstacle, refunded: euros(0), refunds_promised: euros(0), ...more }) as Sale;
const exchange = (id: string, order: string, obstacle: string | null = null) =>
  sale(id, obstacle, { exchange: { order, old_tickets: 1, difference: euros(0) } });
const waitsOf = (...sales: Sale[]) => Object.fromEntries(planOf(sales, 'restore').waits);

/** The ids in the order in which they are restored, if the list reads like `later` after each round. */
async function restored(sales: Sale[], ...later: Sale[][]): Promise<string[]> {
  const queue = new Queue(planOf(sales, 'restore'), () =>
    Promise.resolve((later.length > 1 ? later.shift() : later[0]) ?? []),
  );
  const ids: string[] = [];
  for (let next = await queue.peek(); next; next = await queue.peek()) {
    ids.push(next.id);
    queue.advance(true);
  }
  return ids;
}

test('restoring all includes what other entries may clear the way for', () => {
  const sales = [
    sale('a'),
    exchange('b', 'a', 'order_missing'),
    sale('c', 'places_taken'),
    sale('d', 'gift_voucher_unavailable'),
  ];
  expect(waitsOf(...sales)).toEqual({ b: 'order', c: 'seats', d: 'gift' });
  expect(waitsOf(exchange('a', 'x'), exchange('b', 'x', 'earlier_exchange'))).toEqual({ b: 'exchange' });
});

test('restoring all leaves out what no entry can help', () => {
  const sales = [
    sale('a'),
    sale('b', 'showtime_changed'),
    exchange('c', 'b', 'order_missing'),
    sale('d', 'places_taken'),
  ];
  expect(planOf(sales, 'restore')).toMatchObject({ planned: [{ id: 'a' }], skipped: 3 });
});

test('a paid refund is booked with its exchange, and a promised one is restored after it', () => {
  const refund = (more: Partial<Sale>) => sale('a', 'already_booked', { kind: 'refund', ...more });
  const plan = planOf([refund({ refunded: euros(500) }), exchange('b', 'a')], 'restore');
  expect(plan).toMatchObject({ planned: [{ id: 'b' }], skipped: 0 });
  expect(waitsOf(refund({ refunds_promised: euros(500) }), exchange('b', 'a'))).toEqual({ a: 'exchange' });
});

test('an order, its exchange and the refund after that are restored in turn, and nothing unseen', async () => {
  const refund = (obstacle: string | null) => sale('a', obstacle, { kind: 'refund' });
  const first = [sale('a'), exchange('b', 'a', 'order_missing')];
  const later = [[refund('already_booked'), exchange('b', 'a')], [refund(null), sale('new')], [sale('new')]];
  expect(await restored(first, ...later)).toEqual(['a', 'b', 'a']);
});

test('the rounds end even if a restored entry stays in the list', async () => {
  expect(await restored([sale('a')], [sale('a')])).toEqual(['a']);
});
