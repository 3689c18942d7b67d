import { expect, test } from 'vitest';
import { GROUP_OF } from '$admin/identity/audit/groups';
import { places } from '$admin/shared/navigation/places';
import { type Change, listOf, pageOf } from './changes';

test('every action has a page on which it is entered again', () => {
  expect(Object.keys(GROUP_OF).filter((action) => !((listOf(action) ?? 'none') in places))).toEqual([]);
});

test('a link leads to the closest thing that still exists', () => {
  const page = (change: Partial<Change>) => pageOf({ object: 'rgt_1', people: [], ...change } as Change);
  const people = [{ name: 'Ada', email: null, customer: 'cus_1' }];
  expect([
    page({ action: 'right_answered', package: 'pkg_1', people }),
    page({ action: 'right_answered', people }),
    page({ action: 'right_answered' }),
    page({ action: 'card_replaced', package: 'pkg_1', order: 'ord_1' }),
    page({ action: 'seats_reserved', people }),
  ]).toEqual([
    'subscription/pkg_1?view=renewal&right=rgt_1',
    'customer/cus_1',
    'subscriptions',
    'order/ord_1',
    'reservations',
  ]);
});
