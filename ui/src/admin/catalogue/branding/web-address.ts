/** People type an address as they say it. */
export const withScheme = (typed: string): string => (!typed || /^[a-z]+:/i.test(typed) ? typed : `https://${typed}`);

export type Mistake = { kind: 'start'; typed: string } | { kind: 'space' | 'site' };

/** What is wrong with a web address, if anything. */
export function mistakeIn(address: string): Mistake | undefined {
  if (!address) return undefined;
  if (!/^https?:\/\//.test(address)) return { kind: 'start', typed: /^[^:]*:?\/*/.exec(address)?.[0] ?? '' };
  // `withScheme` does not recognise a scheme without its colon, and puts another in front.
  const second = /^https:\/\/([a-z]+[;.]?\/\/)/i.exec(address)?.[1];
  if (second) return { kind: 'start', typed: second };
  if (/\s/.test(address)) return { kind: 'space' };
  try {
    new URL(address);
    return undefined;
  } catch {
    return { kind: 'site' };
  }
}
