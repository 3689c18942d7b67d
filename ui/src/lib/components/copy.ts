//! The visitor's clipboard.

/** Puts a text there; whether that was possible: not without TLS, nor where it was forbidden. */
export const copy = (text: string): Promise<boolean> =>
  (navigator.clipboard?.writeText(text) ?? Promise.reject()).then(() => true, () => false);
