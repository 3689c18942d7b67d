import { expect, test } from 'vitest';
import { type Role, ROLES } from '$admin/shared/session/rights';
import { entriesFor, entryAt, homeOf, tabsOf } from './menu';
import { mayOpen, placeAt, places, type Viewer } from './places';

const viewer = (role: Role | undefined, isOperator = false, hasTills = true): Viewer => ({
  role,
  isOperator,
  hasTills,
});
const names = (of: Viewer) => entriesFor(of).map(({ name }) => name);

test('each role has a short menu of its own', () => {
  expect(names(viewer('scanner'))).toEqual(['door']);
  expect(names(viewer('box_office'))).toEqual(['today', 'desk', 'door', 'orders', 'customers', 'till']);
  expect(names(viewer('accountant'))).toEqual(['orders', 'reports', 'accounting']);
  expect(names(viewer(undefined, true))).toEqual(['today', 'settings']);
  expect(names(viewer('owner', true)).length).toBeLessThanOrEqual(12);
  expect(names(viewer('owner', false, false))).not.toContain('till');
});

test('every page that somebody may open highlights one of their entries', () => {
  for (const of of [...ROLES, undefined].flatMap((role) => [viewer(role), viewer(role, true, false)])) {
    expect([of, Object.keys(places).filter((address) => mayOpen(address, of) && !entryAt(address, of))]).toEqual([
      of,
      [],
    ]);
  }
});

test('a house’s menu leaves out what it does not use, but those pages still open', () => {
  const of = { ...viewer('owner'), uses: { subscriptions: false, memberships: true, letters: false } };
  const tabs = entriesFor(of).flatMap((entry) => (entry.name === 'customers' && tabsOf(entry, of)) || []);
  expect(tabs.map(({ address }) => address)).toEqual(['customers', 'memberships', 'funds']);
  expect([names(of).includes('subscriptions'), entryAt('subscriptions', of)?.name]).toEqual([false, 'settings']);
});

test('each role starts on a page of its own', () => {
  expect(ROLES.map((role) => homeOf(viewer(role)))).toEqual(['door', '', 'month', '', '']);
});

test('a setting below a page has its own rights', () => {
  expect(['gifts/gft_1', 'gifts/shop'].map((address) => mayOpen(address, viewer('box_office')))).toEqual([true, false]);
  expect(['constructor', 'orders/a/b'].map(placeAt)).toEqual([undefined, undefined]);
});

test('no two entries have the same key', () => {
  const keys = entriesFor(viewer('owner')).map(({ key }) => key);
  expect(new Set(keys).size).toBe(keys.length);
});
