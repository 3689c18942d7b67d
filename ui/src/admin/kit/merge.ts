//! Two people who changed the same thing: what only one of them changed is taken from each.

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** What both wanted. Where both changed the same member to something else, mine stays and the member is named in `both`. */
export function merge<T extends object>(before: T, mine: T, theirs: T): { merged: T; both: (keyof T)[] } {
  const names = Object.keys(mine) as (keyof T)[];
  const changed = names.filter((name) => !same(mine[name], before[name]));
  const merged = { ...theirs, ...Object.fromEntries(changed.map((name) => [name, mine[name]])) } as T;
  return { merged, both: changed.filter((name) => !same(theirs[name], before[name]) && !same(theirs[name], mine[name])) };
}
