import type { Schemas } from '$lib/api/client';

/** Countries that write the postcode after the town. Most others write it before. */
const POSTCODE_LAST = ['AU', 'CA', 'GB', 'IE', 'IN', 'NZ', 'US', 'ZA'];

type Address = Pick<Schemas['Venue'], 'address' | 'city' | 'postcode' | 'country'>;

/** A venue's street, postcode and town on one line. */
export function addressLine({ address, city, postcode, country }: Address): string {
  const town = POSTCODE_LAST.includes(country ?? '') ? [city, postcode] : [postcode, city];
  return [address, town.filter(Boolean).join(' ')].filter(Boolean).join(', ');
}
