//! Days in the visitor's calendar, as the `from` and `until` of a search.
export type Span = { from: string; until: string };

/** From the start of one day to the start of another, both counted from `day`. Once it has begun, it has no `from`: the search starts now. */
export function span(day: Date, first: number, end: number, now: number): Span {
  const midnight = (later: number) => new Date(day.getFullYear(), day.getMonth(), day.getDate() + later);
  return { from: +midnight(first) > now ? midnight(first).toISOString() : '', until: midnight(end).toISOString() };
}

/** The rest of today, and what is left of this week's Friday to Sunday. */
export function shortcuts(now: number): ['today' | 'weekend', Span][] {
  const today = new Date(now);
  const toMonday = 8 - (today.getDay() || 7);
  return [['today', span(today, 0, 1, now)], ['weekend', span(today, toMonday - 3, toMonday, now)]];
}
