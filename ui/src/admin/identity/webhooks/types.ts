//! The types of changes that a webhook can be sent, by group.
export const GROUPS = {
  order: ['placed', 'paid', 'exchanged', 'refunded', 'cancelled', 'failed', 'changed', 'deleted'],
  ticket: ['issued', 'changed', 'voided'],
  refund: ['created', 'changed', 'completed', 'failed'],
  scan: ['recorded'],
  event: ['created', 'changed', 'deleted'],
  showtime: ['created', 'changed', 'cancelled', 'deleted'],
  waitlist: ['joined', 'offered', 'changed', 'deleted'],
  customer: ['created', 'changed', 'merged', 'deleted'],
} as const;
export type Group = keyof typeof GROUPS;
export const groups = Object.keys(GROUPS) as Group[];
export const typesOf = (group: Group): string[] => GROUPS[group].map((what) => `${group}.${what}`);

/** Each type that the patterns name. */
export const expand = (patterns: string[]): string[] =>
  groups.flatMap((group) => typesOf(group).filter((type) => ['*', `${group}.*`, type].some((pattern) => patterns.includes(pattern))));

/** The shortest patterns for some types. A whole group stands for its future types too. */
export function shorten(types: string[]): string[] {
  const whole = (group: Group) => typesOf(group).every((type) => types.includes(type));
  if (groups.every(whole)) return ['*'];
  return groups.flatMap((group) => (whole(group) ? [`${group}.*`] : typesOf(group).filter((type) => types.includes(type))));
}
