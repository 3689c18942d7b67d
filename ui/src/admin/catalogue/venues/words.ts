//! What the pages about venues and their seating plans say, in a piece of their own.
import { type Key, word } from 'texts:admin-venues';

export { word };
/** What a button says, with what it is about: for readers of the page, who hear it without what stands beside it. */
export const about = (key: Key, name: string): string => `${word(key)}: ${name}`;
