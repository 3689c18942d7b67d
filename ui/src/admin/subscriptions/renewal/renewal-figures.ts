// What the overview of a renewal works out from the server's counts and deadlines.
import { has } from '$admin/kit/fold';
import type { Renewal, Right } from './renewal';

type State = Right['state'];

export const GROUPS = {
  undecided: ['draft', 'open'],
  moving: ['moving'],
  kept: ['kept', 'ordered'],
  paused: ['paused'],
  ended: ['ended', 'lapsed', 'cancelled'],
  impossible: ['impossible'],
} as const satisfies Record<string, State[]>;
export type Group = keyof typeof GROUPS;
export const FILTERS = [
  ...(Object.keys(GROUPS) as Group[]),
  'untold',
  'overdue',
  'uninvoiced',
  'cancelling',
  'arrears',
  'unsold',
  'letter',
  'substituted',
] as const;
export type Filter = (typeof FILTERS)[number];

export function countOf({ counts }: Pick<Renewal, 'counts'>, ...groups: Group[]): { rights: number; seats: number } {
  const all = groups.flatMap((group) => GROUPS[group].flatMap((state) => counts[state] ?? []));
  return {
    rights: all.reduce((sum, { rights }) => sum + rights, 0),
    seats: all.reduce((sum, { seats }) => sum + seats, 0),
  };
}
export const everybody = (renewal: Pick<Renewal, 'counts'>) => countOf(renewal, ...(Object.keys(GROUPS) as Group[]));

/** Whether an import of those who have paid has left nobody to invite. */
export const isSettled = (renewal: Pick<Renewal, 'counts' | 'phase'>): boolean =>
  renewal.phase === 'preparing' &&
  countOf(renewal, 'kept').rights > 0 &&
  !countOf(renewal, 'undecided', 'impossible').rights;

/** Only a yes counts, and offers to the waitlist are left out. Otherwise the rate would drop after the swap round. */
export function rateOf(rights: Right[]): { renewing: number; all: number; share: number } {
  const seatsOf = (some: Right[]) => some.reduce((sum, { seats }) => sum + seats.length, 0);
  const subscribers = rights.filter(({ origin }) => origin !== 'waitlist');
  const renewing = seatsOf(subscribers.filter((right) => isIn(right, 'kept')));
  const all = seatsOf(subscribers);
  return { renewing, all, share: all ? renewing / all : 0 };
}

function isIn(right: Right, filter: Filter): boolean {
  if (filter === 'untold' || filter === 'overdue' || filter === 'uninvoiced' || filter === 'cancelling')
    return !!right[filter];
  if (filter === 'arrears') return !!right.arrears;
  if (filter === 'unsold') return !!right.unsold?.length;
  if (filter === 'letter') return !right.email && isIn(right, 'undecided');
  if (filter === 'substituted') return right.substitutes.length > 0;
  return GROUPS[filter].some((state) => state === right.state);
}

/** The waitlist has a list of its own, and those who left it without ever having seats are in none. */
export function found(rights: Right[], filter: Filter | '', search: string): Right[] {
  const textOf = ({ name, email, seats, code }: Right) =>
    [name, email, code, ...seats.map(({ label }) => label)].join(' ');
  return rights.filter(
    (right) =>
      (right.seats.length || right.state === 'impossible') &&
      (!filter || isIn(right, filter)) &&
      has(textOf(right), search),
  );
}

export type Step = {
  phase: 'renewal' | 'swap_round' | 'new_subscribers' | 'single_tickets';
  from?: string | null;
  until?: string | null;
  status: 'over' | 'now' | 'ahead';
};
const ORDER = ['preparing', 'renewal', 'swap_round', 'waiting', 'new_subscribers', 'single_tickets'];

export function stepsOf(renewal: Renewal, now: number): Step[] {
  const { answer_by, swaps_until, new_subscribers_from, single_tickets_from } = renewal;
  const hasSwaps = !answer_by || Date.parse(swaps_until ?? '') > Date.parse(answer_by);
  const steps: Omit<Step, 'status'>[] = [
    { phase: 'renewal', until: answer_by },
    ...(hasSwaps ? [{ phase: 'swap_round' as const, from: answer_by, until: swaps_until }] : []),
    { phase: 'new_subscribers', from: new_subscribers_from },
    { phase: 'single_tickets', from: single_tickets_from },
  ];
  // Single tickets that go on sale first do not end the sale to new subscribers.
  const newFrom = Date.parse(new_subscribers_from ?? '');
  const areSinglesFirst = !single_tickets_from || Date.parse(single_tickets_from) < newFrom;
  return steps.map((step) => {
    if (step.phase === 'new_subscribers' && renewal.phase === 'single_tickets' && areSinglesFirst)
      return { ...step, status: newFrom > now ? 'ahead' : 'now' };
    const ahead = ORDER.indexOf(step.phase) - ORDER.indexOf(renewal.phase);
    return { ...step, status: ahead > 0 ? 'ahead' : ahead < 0 ? 'over' : 'now' };
  });
}
