import { expect, test } from 'vitest';
import { sumOf } from './glance';

test('tickets add up across currencies, but takings do not', () => {
  const row = (key: string, tickets: number, takings: number) => ({ key, figures: { tickets, returned: 1, takings } });
  const sections = [{ currency: 'EUR', rows: [row('online', 2, 2_000), row('desk', 3, 3_000)] }, { currency: 'GBP', rows: [row('online', 4, 900)] }];
  const online = sumOf(sections, (key) => key === 'online');
  expect([online.tickets, online.returned, online.takings('EUR'), online.takings('GBP'), online.takings('USD')]).toEqual([6, 2, 2_000, 900, 0]);
  expect(sumOf(sections).tickets).toBe(9);
});
