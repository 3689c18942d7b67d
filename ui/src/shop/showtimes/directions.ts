//! Where a venue is on OpenStreetMap: by its coordinates, or else by its address.
import type { Schemas } from '$lib/api/client';

export function directions({ geo, name, address, city }: Schemas['Venue']): string {
  const place = geo ? `?mlat=${geo.latitude}&mlon=${geo.longitude}#map=17/${geo.latitude}/${geo.longitude}` : `search?query=${encodeURIComponent(`${address || name}, ${city}`)}`;
  return `https://www.openstreetmap.org/${place}`;
}
