//! Sums of a day: tickets that are valid, money that stayed.
import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { reported, saleOf, sums } from './sales';

const eur = (amount: number) => ({ amount, currency: 'EUR' });
const order = (tickets: string[], payment: object, back: number[] = []) => ({ id: 'ord', tickets: tickets.map((state) => ({ state })), payments: [{ captured: eur(0), ...payment }], refunds: back.map((amount) => ({ amount: eur(amount) })) }) as unknown as Schemas['Order'];

test('a day at the desk and online', () => {
  const day = [
    order(['valid', 'valid'], { method: 'box_office', kind: 'cash', captured: eur(9_000) }),
    order(['valid', 'void'], { method: 'mock', captured: eur(8_000) }, [4_000]),
    order(['valid'], { method: 'box_office', kind: 'comp' }),
    order([], { method: 'mock' }),
  ];
  expect(sums(day.map(saleOf))).toEqual({ tickets: 4, online: 1, paid: '€130', cash: '' });
});
test('a report gives the tickets sold before returns, the takings and the cash', () => {
  const methods = [{ method: 'cash', received: 6_600, paid_out: 1_000 }, { method: 'card', received: 9_200, paid_out: 0 }];
  const rows = [{ key: 'online', figures: { tickets: 2, returned: 1, takings: 4_000 } }, { key: 'desk', figures: { tickets: 3, returned: 0, takings: 9_000 } }];
  expect(reported({ sections: [{ currency: 'EUR', rows, money: { methods } }] } as Schemas['Report'])).toEqual({ tickets: 5, online: 2, returned: 1, paid: '€130', cash: '€56' });
});
test('a day without sales', () => expect(sums([])).toEqual({ tickets: 0, online: 0, paid: '', cash: '' }));
test('imported money is told apart', () => {
  const rows = ['desk', 'elsewhere'].map((key) => ({ key, figures: { tickets: 1, returned: 0, takings: 2_000 } }));
  expect(reported({ sections: [{ currency: 'EUR', rows }] } as Schemas['Report'])).toMatchObject({ paid: '€40', elsewhere: '€20' });
});
