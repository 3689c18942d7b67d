//! What is written of a venue: its countries and zones to choose from, a place as somebody copied it from a map, and what becomes of a
//! form whose venue somebody else has changed.
import type { Schemas } from '$lib/api/client';
import { houseZone } from '$admin/kit/time/days';

export type Written = { name: string; address: string; city: string; postcode: string; country: string; zone: string; place: string };
export const FIELDS = ['name', 'address', 'city', 'postcode', 'country', 'zone', 'place'] as const;
type Geo = { latitude: number; longitude: number };

export const written = (venue?: Schemas['Venue']): Written => ({
  name: venue?.name ?? '', address: venue?.address ?? '', city: venue?.city ?? '', postcode: venue?.postcode ?? '', country: venue?.country ?? '',
  zone: venue?.zone ?? houseZone, place: venue?.geo ? `${venue.geo.latitude}, ${venue.geo.longitude}` : '',
});

/** A place from a map: `48.2107, 16.3822`, `48,2107 16,3822`, `48.2107° N, 16.3822° E`, or the address of a page that shows it.
    Nothing if it is none. */
export function placeOf(text: string): Geo | undefined {
  const named = /mlat=(-?[\d.]+)&mlon=(-?[\d.]+)/.exec(text) ?? /[@=/](-?\d+\.\d+)[,/](-?\d+\.\d+)/.exec(text);
  const numbers = named ? named.slice(1, 3) : /^https?:/.test(text.trim()) ? [] : (text.match(/-?\d+(?:[.,]\d+)?/g) ?? []);
  if (numbers.length !== 2) return undefined;
  const [latitude, longitude] = numbers.map((number) => Number(number.replace(',', '.'))) as [number, number];
  const geo = { latitude: /\dº?°?\s*S\b/i.test(text) && !named ? -latitude : latitude, longitude: /\dº?°?\s*W\b/i.test(text) && !named ? -longitude : longitude };
  return Math.abs(geo.latitude) <= 90 && Math.abs(geo.longitude) <= 180 ? geo : undefined;
}

export const bodyOf = ({ place, ...of }: Written): Schemas['VenueBody'] => ({
  name: of.name.trim(), address: of.address.trim(), city: of.city.trim(), postcode: of.postcode.trim() || null, country: of.country, zone: of.zone, geo: placeOf(place) ?? null,
});

/** What somebody wrote on the ground of `base`, put onto what the venue has become: what only others changed is theirs, the rest is as
    it was written here. Answers also what both changed, as the others have it. */
export function merged(base: Written, mine: Written, theirs: Written): { form: Written; both: Partial<Written> } {
  const both: Partial<Written> = {};
  const form = { ...mine };
  for (const field of FIELDS) {
    if (mine[field] === base[field]) form[field] = theirs[field];
    else if (theirs[field] !== base[field] && theirs[field] !== mine[field]) both[field] = theirs[field];
  }
  return { form, both };
}

/** Codes that browsers have a name for and that are no country, or none any more. */
const NONE = 'AC CP CQ DG EA EU EZ IC QO TA UN XA XB XK ZZ AN BU CS DD FX NH NT RH SU TP UK VD YD YU ZR DY HV'.split(' ');
/** All countries with their names in a language, by name. */
export function countries(language: string): { code: string; name: string }[] {
  const names = new Intl.DisplayNames([language], { type: 'region', fallback: 'none' });
  const letters = Array.from({ length: 26 }, (_, i) => String.fromCharCode(65 + i));
  const all = letters.flatMap((a) => letters.map((b) => a + b)).filter((code) => !NONE.includes(code) || code === 'XK');
  return all.flatMap((code) => ({ code, name: names.of(code) ?? '' })).filter(({ name }) => name).sort((a, b) => a.name.localeCompare(b.name, language));
}
/** All time zones, with one that the browser may not know. */
export const zones = (own: string): string[] => [...new Set([...Intl.supportedValuesOf('timeZone'), own].filter(Boolean))].sort();

/** The zones of a country; none if the browser does not know them. */
function zonesIn(country: string): string[] {
  const locale: Intl.Locale & { getTimeZones?: () => string[] | undefined; timeZones?: string[] } = new Intl.Locale('und', country ? { region: country } : {});
  return locale.getTimeZones?.() ?? locale.timeZones ?? [];
}
/** The zone for a venue in that country: `zone` if it fits, and none if the country's clocks differ, so that staff must choose. */
export function zoneFor(country: string, zone: string): string {
  const all = zonesIn(country);
  if (!all.length || all.includes(zone)) return zone;
  const clocks = (timeZone: string) => [0, 6].map((month) => new Date(Date.UTC(2030, month)).toLocaleString('en', { timeZone })).join();
  return new Set(all.map(clocks)).size === 1 ? (all[0] ?? '') : '';
}
