// The steps of an exchange are in the query of the order's URL, so that Back and reload work.
import { here, rename } from '../../router.svelte';

/** `change` is the performance of the old tickets, and `to` that of the new ones. */
export type Step = { change: string; event?: string; to?: string; date?: string; view?: 'seats' | 'types' };

export const orderLink = (): string => here.path + here.hash;
export const queryValue = (name: keyof Step | 'exchange'): string | undefined =>
  new URLSearchParams(here.query).get(name) ?? undefined;

/** The day from which dates were shown goes along, so that the later steps lead back to it. */
export function stepLink(step: Step): string {
  const date = queryValue('change') === step.change && queryValue('date');
  return `${here.path}?${new URLSearchParams({ ...(date ? { date } : {}), ...step })}${here.hash}`;
}

export function keepDay(day: string): void {
  const query = new URLSearchParams(here.query);
  if (day) query.set('date', day);
  else query.delete('date');
  rename(`${here.path}?${query}${here.hash}`);
}

/** The waiting room of a performance, which leads back to its seats in this exchange. */
export const queueLink = (change: string, to: string): string =>
  `/q/${to}?${new URLSearchParams({ then: `${here.path}?change=${change}&to=${to}` })}`;
