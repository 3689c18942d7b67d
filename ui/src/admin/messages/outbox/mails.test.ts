import { expect, test } from 'vitest';
import { addressOf, NOTHING, queryOf, wantedOf } from './mails';

test('a search is the same in the address and in what is asked', () => {
  const wanted = { to: 'ada+box@example.org', state: 'failed', of: '' };
  expect(wantedOf(addressOf(wanted).split('?')[1] ?? '')).toEqual(wanted);
  expect(addressOf({ ...NOTHING, to: ' ' })).toBe('/admin/outbox');
  expect(queryOf(wanted, 'org_1', undefined)).toEqual({ sort: 'newest', limit: 50, to: wanted.to, state: 'failed', organization: 'org_1' });
});

test('who runs the cluster can see all, and does if there is no house', () => {
  expect(queryOf({ ...NOTHING, of: 'cluster' }, 'org_1', '7')).toEqual({ sort: 'newest', limit: 50, cursor: '7' });
  expect(queryOf(NOTHING, undefined, undefined)).toEqual({ sort: 'newest', limit: 50 });
});
