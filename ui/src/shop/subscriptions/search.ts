// The search index has only events, so the page looks through the few subscriptions itself.

/** Without accents and capitals. The Turkish dotless i has no accent to drop. */
const wordsOf = (text: string): string[] =>
  text
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/ı/g, 'i')
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/** Whether each word of the search begins a word of the text. */
export function isFound(search: string, text: string): boolean {
  const words = wordsOf(text);
  return wordsOf(search).every((start) => words.some((word) => word.startsWith(start)));
}
