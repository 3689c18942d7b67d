//! How seats and rows are called. Seats are counted from the left, as one sees them facing the stage.

/** Named by what a row of six looks like: see `example`. */
export const SCHEMES = ['left', 'right', 'every_other', 'every_other_right', 'odd_even', 'middle', 'letters'] as const;
export type Scheme = (typeof SCHEMES)[number];
/** Rows are called by letters without I and O, which are taken for figures, or by numbers. */
export const LETTERS = 'ABCDEFGHJKLMNPQRSTUVWXYZ';

/** The n-th letter, from 1; AA follows Z. */
export function letter(n: number): string {
  let text = '';
  for (let left = Math.floor(n); left > 0; left = Math.floor((left - 1) / LETTERS.length)) text = LETTERS[(left - 1) % LETTERS.length] + text;
  return text;
}
/** Which letter that is, from 1; 0 if it is none. */
export function letterNumber(text: string): number {
  const digits = [...text.trim().toUpperCase()].map((one) => LETTERS.indexOf(one) + 1);
  return digits.length && digits.every((digit) => digit > 0) ? digits.reduce((sum, digit) => sum * LETTERS.length + digit, 0) : 0;
}

/** What the seats of a row are called, from the left; `first` is the lowest number, or the first letter's place. */
export function numbers(scheme: Scheme, seats: number, first = 1): string[] {
  const left = Math.ceil(seats / 2);
  return Array.from({ length: seats }, (_, at) => {
    switch (scheme) {
      case 'left': return String(first + at);
      case 'right': return String(first + seats - 1 - at);
      case 'every_other': return String(first + 2 * at);
      case 'every_other_right': return String(first + 2 * (seats - 1 - at));
      case 'odd_even': return String(first - 1 + (at < left ? 2 * at + 1 : 2 * (seats - at)));
      case 'middle': return String(first - 1 + (at < left ? 2 * (left - at) - 1 : 2 * (at - left + 1)));
      case 'letters': return letter(first + at);
    }
  });
}
export const example = (scheme: Scheme): string => numbers(scheme, 6).join(' ');

/** The label after another one: J after H, AA after Z, 12 after 11, "Box 3" after "Box 2". */
export function nextLabel(label: string): string {
  const number = /^(.*?)(\d+)(\D*)$/.exec(label);
  if (number) return `${number[1]}${Number(number[2]) + 1}${number[3]}`;
  const at = label.length <= 2 ? letterNumber(label) : 0;
  return at ? letter(at + 1) : label ? `${label} 2` : 'A';
}
/** The first label from there on that nobody has yet. */
export function freeLabel(from: string, taken: ReadonlySet<string>): string {
  let label = from;
  while (taken.has(label)) label = nextLabel(label);
  return label;
}
/** Labels of so many rows, the first one first. */
export function labelsFrom(first: string, rows: number): string[] {
  const labels = [first];
  while (labels.length < rows) labels.push(nextLabel(labels[labels.length - 1] as string));
  return labels.slice(0, rows);
}
