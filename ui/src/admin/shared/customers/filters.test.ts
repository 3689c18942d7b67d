import { expect, test } from 'vitest';
import { listAddress, queryOf } from './filters';

test('a segment is recognised however its filters are written', () => {
  expect(queryOf('?visits=3&tag=Old%20friends&q=&other=1')).toBe(queryOf({ tag: 'Old friends ', visits: '3' }));
});

test('an address keeps the plus of a phone number, and has no empty query', () => {
  expect([{ q: '+44' }, { q: ' ' }].map(listAddress)).toEqual(['/admin/customers?q=%2B44', '/admin/customers']);
});
