import { expect, test } from 'vitest';
import cases from './price-cases.json';
import { total } from '$domain/showtimes/calculate-price';

type Arguments = Parameters<typeof total>;
type Case = Arguments[1] & {
  name: string;
  tickets: Arguments[0];
  discount?: Arguments[2];
  covers?: number;
  total: number;
};

test.each(cases as Case[])('$name', (one) => {
  expect(total(one.tickets, one, one.discount, one.covers)).toBe(one.total);
});
