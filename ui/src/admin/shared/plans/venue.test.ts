//! A place is found however it was copied, and two people who change a venue do not overwrite each other.
import { expect, test } from 'vitest';
import { bodyOf, countries, merged, placeOf, written, zoneFor, zones } from './venue';

test('places as maps and people write them', () => {
  const vienna = { latitude: 48.2107, longitude: 16.3822 };
  for (const text of ['48.2107, 16.3822', '48,2107; 16,3822', '48.2107 16.3822', '48.2107° N, 16.3822° E', 'https://www.openstreetmap.org/?mlat=48.2107&mlon=16.3822#map=17/48.2/16.3', 'https://www.openstreetmap.org/#map=17/48.2107/16.3822', 'https://maps.example/@48.2107,16.3822,17z']) expect([text, placeOf(text)]).toEqual([text, vienna]);
  expect(placeOf('33.86° S, 151.21° E')).toEqual({ latitude: -33.86, longitude: 151.21 });
  for (const text of ['', 'Vienna', '48.2', '148.2, 16.3', 'https://maps.example/vienna']) expect([text, placeOf(text)]).toEqual([text, undefined]);
});

test('what only others changed is theirs, and what both changed is told', () => {
  const base = { ...written(), name: 'Hall', city: 'Vienna', address: 'A 1' };
  const { form, both } = merged(base, { ...base, name: 'Great Hall', city: 'Wien' }, { ...base, address: 'B 2', city: 'Graz' });
  expect([form.name, form.address, form.city, both]).toEqual(['Great Hall', 'B 2', 'Wien', { city: 'Graz' }]);
  expect(bodyOf({ ...base, place: '' }).geo).toBeNull();
});

test('countries have names, and a zone that nobody knows stays', () => {
  const all = countries('de');
  expect([all.find(({ code }) => code === 'AT')?.name, all.some(({ code }) => code === 'EU'), all.length > 200]).toEqual(['Österreich', false, true]);
  expect(zones('Mars/Olympus')).toContain('Mars/Olympus');
});

test.each([
  ['AT', 'Pacific/Auckland', 'Europe/Vienna'],
  ['DE', 'UTC', 'Europe/Berlin'],
  ['US', 'America/Chicago', 'America/Chicago'],
  ['US', 'Europe/Vienna', ''],
  ['', 'Europe/Vienna', 'Europe/Vienna'],
])('choosing the country “%s” turns the zone %s into “%s”', (country, before, after) => expect(zoneFor(country, before)).toBe(after));
