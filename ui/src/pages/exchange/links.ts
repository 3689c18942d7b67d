// The steps of an exchange are in the query of the order's URL, so that Back and reload work.
import { here } from '../../router.svelte';

/** `change` is the performance of the old tickets, and `to` that of the new ones. */
export type Step = { change: string; event?: string; to?: string; view?: 'seats' | 'types' };

export const orderLink = (): string => here.path + here.hash;
export const stepLink = (step: Step): string => `${here.path}?${new URLSearchParams(step)}${here.hash}`;
export const queryValue = (name: keyof Step | 'exchange'): string | undefined =>
  new URLSearchParams(here.query).get(name) ?? undefined;

/** The waiting room of a performance, which leads back to its seats in this exchange. */
export const queueLink = (change: string, to: string): string =>
  `/q/${to}?${new URLSearchParams({ then: `${here.path}?change=${change}&to=${to}` })}`;
