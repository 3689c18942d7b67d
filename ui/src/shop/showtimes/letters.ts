//! How large a title can be.

/** Letters that a line must hold: its longest word, and enough for about three lines. A short title is no reason to shout. */
export const letters = (title: string): number => Math.max(6, Math.ceil(title.length / 2.5), ...title.split(/[\s-]+/).map((word) => word.length));
