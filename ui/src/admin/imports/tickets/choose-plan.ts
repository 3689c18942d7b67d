// Chooses among a venue's seating plans for a new performance.
import type { Entry } from '$admin/shared/spreadsheets/columns';
import type { Categories } from './seating';
import { keyOf } from './shows';

/** Plans with the same name are versions of one plan. Lists of them have the newest first. */
export type VenuePlan = { id: string; name: string };

/** Instead of a plan's id: each performance gets the plan that suits it. */
export const BEST_FIT = '*';

export const plansNamed = (plans: VenuePlan[], name: string): VenuePlan[] =>
  name ? plans.filter((plan) => keyOf(plan.name) === keyOf(name)) : [];

/** The ids of the plans to compare: those with the name in the file, or else all. */
export function candidatesOf(plans: VenuePlan[], name: string): string[] {
  const named = plansNamed(plans, name);
  return (named.length ? named : plans).map(({ id }) => id);
}

/** The plan that the tickets fit best, and the first of several that are equally good. */
export function bestFit(candidates: string[], loaded: Record<string, Categories>, tickets: Entry[][]): string {
  const fits = candidates.map((id) => tickets.reduce((sum, entries) => sum + (loaded[id]?.fit(entries) ?? 0), 0));
  return candidates[fits.indexOf(Math.max(...fits))] ?? '';
}

/** Counts from 1 for the oldest. A plan with only one version has no number. */
export function versionOf(plan: VenuePlan, plans: VenuePlan[]): number | undefined {
  const versions = plans.filter(({ name }) => name === plan.name);
  return versions.length > 1 ? versions.length - versions.indexOf(plan) : undefined;
}
