//! The dates that play in a plan: what is taken for them, and having them play in another version.
import { bytes, client, given, type Schemas } from '$lib/api/client';
import { readSnapshot } from '$domain/live-seats/wire';
import { editOf } from '$admin/catalogue/showtime-changes/preview-rows';
import { type Dated, playing } from '$admin/shared/showtimes/programme';
import { credentials } from '$admin/shared/session/session.svelte';
import { nameKey } from './check';
import type { Before, Compared, Played } from './used';

/** Dates that are asked for at a time. */
const BESIDE = 4;

/** Does something for each, a few at a time; `done` hears how many are. */
export async function each<T, R>(all: readonly T[], what: (one: T) => Promise<R>, done: (count: number) => void = () => undefined): Promise<R[]> {
  const results = new Array<R>(all.length);
  let [next, count] = [0, 0];
  await Promise.all(Array.from({ length: BESIDE }, async () => {
    for (let i = next++; i < all.length; i = next++) {
      results[i] = await what(all[i] as T);
      done(++count);
    }
  }));
  return results;
}

export const datesIn = async (plan: string): Promise<Dated[]> => (await playing()).filter(({ showtime }) => showtime.plan === plan);

/** The plan as it is, and what is taken of it for each of the dates, in their order. */
export async function takenIn(plan: string, dates: readonly Dated[], done?: (count: number) => void): Promise<{ before: Before; played: Played[] }> {
  const { categories, places, areas: drawn } = await given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan } } }));
  const category = (at: number | null | undefined) => categories[at ?? -1]?.name ?? '';
  const areas = drawn.filter(({ capacity }) => capacity);
  const played = await each(dates, async ({ showtime }): Promise<Played> => {
    const answer = await bytes(`/api/v1/showtimes/${showtime.id}/seats`, { accept: 'application/vnd.usher.seats', ...credentials() });
    const free = areas.length ? new Map((await given(client.GET('/api/v1/showtimes/{showtime}/availability', { params: { path: { showtime: showtime.id } } }))).areas.map((area) => [area.id, area.free])) : undefined;
    return {
      states: readSnapshot(await answer.arrayBuffer()).states,
      taken: areas.map(({ id, capacity }) => capacity - (free?.get(id) ?? capacity)),
      tiers: new Map(showtime.price_tiers.flatMap((tier) => tier.categories.map((name) => [nameKey(name), tier.id] as const))),
    };
  }, done);
  const before = {
    categories: categories.map(({ name }) => name),
    seats: places.map((seat) => ({ id: seat.id, label: seat.label, category: category(seat.category) })),
    areas: areas.map((area) => ({ id: area.id, label: area.name, category: category(area.category) })),
  };
  return { before, played };
}

/** The edit that moves a date to another version of its plan. Prices go with categories that have another name now. */
export function moveTo(plan: string, { showtime }: Dated, { categories, called }: Compared): Schemas['ShowtimeEdit'] {
  if (!called.size) return editOf(showtime, { plan });
  const there = new Set(categories.map(nameKey));
  const price_tiers = showtime.price_tiers.map((tier): Schemas['PriceTier'] => {
    const old = new Set(tier.categories.map(nameKey));
    return { ...tier, categories: [...tier.categories.filter((name) => there.has(nameKey(name))), ...[...called].filter(([, name]) => old.has(nameKey(name))).map(([name]) => name)] };
  });
  return editOf(showtime, { plan, price_tiers });
}
