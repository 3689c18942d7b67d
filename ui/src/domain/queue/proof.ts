//! Proofs of work (ALTCHA), for a request that was refused with a challenge. The browser's own cryptography does the work, off the
//! page's thread.
import type { Challenge } from 'altcha-lib';
import { problemOf } from '$lib/api/problem';
import { solve } from './solve';

/** The challenge gets harder if many others join from the same address meanwhile. */
const TRIES = 3;

/** Asks again with a solution. Throws the refusal if this browser cannot find one: pages without TLS have no cryptography. */
export async function withProof<T>(refusal: unknown, ask: (headers: Record<string, string>) => Promise<T>, tries = TRIES): Promise<T> {
  const { challenge } = problemOf(refusal) as { challenge?: Challenge };
  const solution = challenge && tries > 0 && (await solve(challenge).catch(() => undefined));
  if (!solution) throw refusal;
  return ask({ 'x-altcha': btoa(JSON.stringify({ challenge, solution })) }).catch((error: unknown) => withProof(error, ask, tries - 1));
}
