// The steps of an exchange are in the query of the order's URL, so that Back and reload work.
import { here, rename } from '$lib/navigation/router.svelte';

/** `change` is the performance of the old tickets, `season` their subscription, and `to` the new performance. */
export type Step = {
  change: string;
  season?: string;
  event?: string;
  to?: string;
  date?: string;
  view?: 'seats' | 'types';
};

export const orderLink = (): string => here.path + here.hash;
export const queryValue = (name: keyof Step | 'exchange'): string | undefined =>
  new URLSearchParams(here.query).get(name) ?? undefined;

/** The subscription and the day from which dates were shown go along, so that the later steps lead back to them. */
export function stepLink(step: Step): string {
  const [date, season] = queryValue('change') === step.change ? [queryValue('date'), queryValue('season')] : [];
  return `${here.path}?${new URLSearchParams({ ...(date ? { date } : {}), ...(season ? { season } : {}), ...step })}${here.hash}`;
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
