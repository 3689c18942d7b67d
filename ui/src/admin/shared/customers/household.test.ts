import { expect, test } from 'vitest';
import { followingPatch } from './household';

const at = (emails: string[], postal_address = '') => ({ emails, postal_address });
const home = at(['home@example.org'], '1 Mill Lane');

test('a new shared address takes the place of the old one, and a member keeps their own', () => {
  const member = at(['work@example.org', 'Home@example.org'], '1 Mill Lane');
  expect(followingPatch(member, home, at(['new@example.org'], '2 Elm Row'))).toEqual(
    at(['work@example.org', 'new@example.org'], '2 Elm Row'),
  );
});

test('a member who already has the new address does not get it twice', () => {
  const member = at(['home@example.org', 'New@example.org']);
  expect(followingPatch(member, home, at(['new@example.org']))).toEqual({ emails: ['new@example.org'] });
});

test('nothing follows from an address that is not shared, only added or only removed', () => {
  expect(followingPatch(at(['own@example.org'], 'Flat 3'), home, at(['new@example.org'], '2 Elm Row'))).toEqual({});
  expect(followingPatch(home, home, at(['new@example.org', 'home@example.org'], '1 Mill Lane'))).toEqual({});
  expect(followingPatch(home, home, at([]))).toEqual({});
  expect(followingPatch(at([]), at([]), home)).toEqual({});
});
