// Which of a venue's seating plans are offered for new performances.
import type { Schemas } from '$lib/api/client';
import { NAME_CHARS_MAX } from '$admin/kit/limits';

type Plan = Pick<Schemas['Plan'], 'id' | 'name' | 'capacity_of'>;
export const COPY_MARK = ' · ';

/** The name of the copy that an event gets when its seats are painted. */
export const copyName = (plan: string, title: string): string =>
  plan.endsWith(COPY_MARK + title) ? plan : (plan + COPY_MARK + title).slice(0, NAME_CHARS_MAX);

/** `plans` has the newest first. One night's capacity is no version of its plan. */
export const isNewest = (plan: Plan, plans: Plan[]): boolean =>
  plans.find(({ name, capacity_of }) => name === plan.name && !capacity_of) === plan;

/** Leaves out earlier versions and other events' copies, unless this event uses them. `plans` has the newest first. */
export function offeredPlans<T extends Plan>(plans: T[], used: Plan['id'][], otherTitles: string[]): T[] {
  // A copy whose original was deleted may be the only plan of the hall.
  const isCopy = (plan: T) =>
    plans.some(
      ({ name }) =>
        plan.name.startsWith(name + COPY_MARK) && otherTitles.some((title) => copyName(name, title) === plan.name),
    );
  return plans.filter((plan) => used.includes(plan.id) || (isNewest(plan, plans) && !isCopy(plan)));
}

/** Such a plan only records a capacity, which is edited at the performances. */
export const isGeneralAdmission = ({ seats, areas }: Pick<Schemas['Plan'], 'seats' | 'areas'>): boolean =>
  !seats && areas === 1;
