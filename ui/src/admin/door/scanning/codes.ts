//! What is scanned or typed at a door, and the request that it becomes. Pure.

/** Longer texts are on no ticket. */
const OLD_CODE_MAX = 200;
/** What the code on a ticket from another ticket system may be: any text. */
export const oldCodeOf = (text: string): string | undefined => (text.trim() && text.length <= OLD_CODE_MAX && !scanOf(text) ? text.trim() : undefined);

/** The hash that a door's list knows such a code by, as the server computes it (`api/src/selling/imports/codes.rs`). */
export async function oldCodeHash(organization: string, text: string): Promise<string> {
  const plain = text.replace(/\s/g, '').replace(/[A-Z]/g, (letter) => letter.toLowerCase());
  const code = /^\d*[1-9]\d*$/.test(plain) ? plain.replace(/^0+/, '') : plain;
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(`${organization}\n${code}`)));
  return [...hash.subarray(0, 16)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** A ticket's id, or a signed code as it is printed; nothing if it is neither. */
export function scanOf(text: string): { ticket: string } | { code: string } | undefined {
  // No code ends in a space (the last digit of a base45 group is at most 32), though most have one within.
  const given = text.trim();
  if (/^USHER\d+:[0-9A-Z $%*+\-./:]+$/.test(given)) return { code: given };
  // Typed by hand, from under the code; or the link that a ticket is shown at.
  const id = /(?:^|\/)(tkt_[0-9a-z]+)$/i.exec(given.replace(/[?#].*$/, ''))?.[1];
  return id ? { ticket: id.toLowerCase() } : undefined;
}
