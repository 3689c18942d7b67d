//! In which order rows and seats without positions are drawn, as the server puts them (`plans/order.rs`): tables are often sorted as
//! text, 1, 10, 11, 2. An order that somebody chose, such as 1 3 5 6 4 2, stays.

type Numbered = readonly [string, number, string];
const numbered = (label: string): Numbered | undefined => {
  const found = /^(\D*)(\d+)(.*)$/s.exec(label);
  return found ? [found[1] ?? '', Number(found[2]), found[3] ?? ''] : undefined;
};
const order = (a: unknown, b: unknown): number => (a === b ? 0 : (a as string) < (b as string) ? -1 : 1);
const compare = (a: Numbered, b: Numbered): number => order(a[0], b[0]) || a[1] - b[1] || order(a[2], b[2]);
const sorted = <T>(of: T[], by: (a: T, b: T) => number): boolean => of.every((one, i) => !i || by(of[i - 1] as T, one) <= 0);
const monotone = (of: Numbered[]): boolean => sorted(of, compare) || sorted(of, (a, b) => compare(b, a));

function isOddAndEven(numbers: Numbered[]): boolean {
  const odd = (n: Numbered | undefined) => (n?.[1] ?? 0) % 2 === 1;
  const turn = numbers.findIndex((n) => odd(n) !== odd(numbers[0]));
  const [one, other] = [numbers.slice(0, turn), numbers.slice(turn)];
  return turn > 0 && other.every((n) => odd(n) !== odd(numbers[0])) && monotone(one) && monotone(other);
}

function ordered(labels: string[], stays: (numbers: Numbered[]) => boolean): number[] {
  const as_is = labels.map((_, i) => i);
  const numbers = labels.flatMap((label) => (numbered(label) ? [numbered(label) as Numbered] : []));
  if (numbers.length < labels.length || monotone(numbers)) return as_is;
  const by = [...as_is].sort((a, b) => compare(numbers[a] as Numbered, numbers[b] as Numbered));
  if (sorted(labels, (a, b) => order(b, a))) return by.reverse();
  return sorted(labels, order) || !stays(numbers) ? by : as_is;
}

/** Rows keep their order, unless they were sorted as text. */
export const textOrder = (labels: string[]): number[] => ordered(labels, () => true);
/** Seats of a row stand by their numbers, unless these have an order of their own. */
export const seatOrder = (labels: string[]): number[] => (labels.length < 3 ? labels.map((_, i) => i) : ordered(labels, isOddAndEven));
