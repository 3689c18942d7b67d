import { expect, test } from 'vitest';
import 'texts:admin';
import { describe } from './changes';
import './words';

test.each([
  [
    { field: 'price', of: 'Stalls, Child', after: { money: { amount: 950, currency: 'EUR' } } },
    'Price (Stalls, Child)',
    '– → €9.50',
  ],
  [{ field: 'role', before: { keyword: 'staff' }, after: { keyword: 'box_office' } }, 'Role', 'Manager → Box office'],
  [{ field: 'state', before: { keyword: 'draft' }, after: { keyword: 'published' } }, 'Status', 'Draft → Published'],
  [{ field: 'extensions', before: { number: 0 } }, 'Extensions', '0 → –'],
  [{ field: 'new_field' }, 'new field', undefined],
])('a change is put into words: %j', async (change, label, values) => {
  expect(describe(change, 'UTC')).toEqual({ label, values });
});
