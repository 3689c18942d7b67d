//! Searches as people type: whatever the case, without accents, with the letters that their keyboard has.
export const fold = (text: string): string => text.toLowerCase().normalize('NFD').replace(/[\p{M}\u00ad]/gu, '').replace(/ı/g, 'i').replace(/ß/g, 'ss');

/** Whether a text has each of the words in it, as a whole or in part. */
export function has(text: string, words: string): boolean {
  const within = fold(text);
  return fold(words).split(/\s+/).every((word) => within.includes(word));
}
