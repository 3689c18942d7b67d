//! A template in pieces: what is text, and what stands for something else. By lines, so that a mistake can be shown at its own.

export type Piece = { text: string; tag: boolean };

/** Values, conditions and comments; one that is not closed is text. */
const TAGS = /(\{\{.*?\}\}|\{%.*?%\}|\{#.*?#\})/;

export const marked = (template: string): Piece[][] =>
  template.split('\n').map((line) => line.split(TAGS).map((text, nth) => ({ text, tag: nth % 2 === 1 })).filter(({ text }) => text));

/** A text with a value in place of what is chosen, with blanks where words would run together; and where to go on writing. */
export function put(text: string, name: string, from: number, to: number): { text: string; at: number } {
  const [before, after] = [text.slice(0, from), text.slice(to)];
  const value = `${/[\p{L}\p{N}}]$/u.test(before) ? ' ' : ''}{{ ${name} }}`;
  return { text: before + value + after, at: from + value.length };
}
