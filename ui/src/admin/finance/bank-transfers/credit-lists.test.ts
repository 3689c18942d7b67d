import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { money } from '$lib/i18n/format';
import { isCreditFoundBy, readAtLeast, totals } from './credit-lists';

const eur = (amount: number) => ({ amount, currency: 'EUR' });

test('a list is read again as far as it was shown', async () => {
  const all = Array.from({ length: 300 }, (_, n) => n);
  const read = ({ limit, cursor = '0' }: { limit: number; cursor?: string }) => {
    const end = Number(cursor) + limit;
    return Promise.resolve({ items: all.slice(Number(cursor), end), next_cursor: end < 300 ? String(end) : null });
  };
  expect(await readAtLeast(0, { limit: 50 }, read)).toEqual({ items: all.slice(0, 50), next_cursor: '50' });
  expect(await readAtLeast(170, { limit: 50 }, read)).toEqual({ items: all.slice(0, 170), next_cursor: '170' });
  expect(await readAtLeast(1_000, { limit: 50 }, read)).toEqual({ items: all, next_cursor: null });
});

test('a credit is found by its payer, text, buyer or amount', () => {
  const fields = { payer: 'Ben Yılmaz', text: 'Karten RF18 5390', iban: '', orders: [{ buyer: 'Ada' }] };
  const credit = { ...fields, amount: eur(4_650) } as Schemas['BankCredit'];
  const searches = ['', 'yilmaz karten', 'rf185390', 'RF18 5390', 'ada', '46.50', '46,50', 'donation'];
  expect(searches.filter((search) => !isCreditFoundBy(credit, search))).toEqual(['donation']);
});

test('currencies are added up separately', () => {
  const francs = { amount: 3_000, currency: 'CHF' };
  expect(totals([eur(100), francs, eur(250)].map((amount) => ({ amount })))).toBe(
    `${money(eur(350))} + ${money(francs)}`,
  );
});
