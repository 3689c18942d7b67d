// Performances with a capacity of their own use a copy of their plan. They follow its new versions, and keep that capacity.
import { client, given, type Schemas } from '$lib/api/client';
import { type Dated, playing } from '$admin/shared/showtimes/programme';

export async function withOwnCapacity(base: string, plans: Schemas['Plan'][]): Promise<Dated[]> {
  const copies = plans.filter(({ capacity_of }) => capacity_of === base);
  if (!copies[0]) return [];
  const dates = await playing({ venue: copies[0].venue });
  return dates.filter(({ showtime }) => copies.some(({ id }) => id === showtime.plan));
}

async function capacitiesOf(plan: string): Promise<Map<string, number>> {
  const { areas } = await given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan } } }));
  return new Map(areas.filter(({ capacity }) => capacity).map(({ id, capacity }) => [id, capacity]));
}

/** For each copy of `base` that the dates use, a copy of `next` with the capacities that were its own. */
export async function copiesFor(dates: Dated[], base: string, next: string): Promise<Map<string, string>> {
  const copies = new Map<string, string>();
  if (!dates.length) return copies;
  const [usual, remaining] = await Promise.all([capacitiesOf(base), capacitiesOf(next)]);
  for (const copy of new Set(dates.flatMap(({ showtime }) => showtime.plan ?? []))) {
    const areas = [...(await capacitiesOf(copy))]
      .filter(([area, quantity]) => remaining.has(area) && quantity !== usual.get(area))
      .map(([area, quantity]) => ({ area, quantity }));
    if (!areas.length) continue;
    const params = { path: { plan: next } };
    const made = await given(client.POST('/api/v1/plans/{plan}/capacity', { params, body: { areas } }));
    copies.set(copy, made.id ?? next);
  }
  return copies;
}
