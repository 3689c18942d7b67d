// Finds the zone in which the server counts the house's days.
import { client, given } from '../../api/client';
import { store, stored } from '../../api/storage';
import { setHouseZone } from '../days';
import { may, organization } from '../session.svelte';

/** The house whose zone need not be read again. One without performances may get its first venue at any moment. */
let settled: string | undefined;

async function read(house: string): Promise<string | undefined> {
  const params = { query: { organization: house, limit: 1 } };
  const [dates, settings] = await Promise.all([
    given(client.GET('/api/v1/showtimes', { params })),
    may('finance') ? given(client.GET('/api/v1/accounting-settings')) : undefined,
  ]);
  const [first] = dates.items;
  if (!first) return (await given(client.GET('/api/v1/venues', { params }))).items[0]?.zone;
  settled = house;
  // The first performance's zone is the server's default, and the best guess of those who may not read the settings.
  return settings?.time_zone ?? first.zone ?? undefined;
}

const key = () => `usher.zone.${organization()}`;

export function keepZone(zone: string | undefined): void {
  setHouseZone(zone);
  if (zone) store(key(), zone);
}

/** There is something to wait for only if this browser does not know the zone, so a door opens on a bad network. */
export function learnZone(): Promise<void> | undefined {
  const house = organization();
  if (!house || house === settled) return undefined;
  const last = stored<string | undefined>(key(), undefined);
  setHouseZone(last);
  // The page says what is wrong if the server cannot be reached.
  const reading = read(house).then(keepZone, () => undefined);
  return last ? undefined : reading;
}
