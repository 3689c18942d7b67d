// The work for a proof. The widget loads this as a script of its own, so it must import nothing of the pages.
import { type Challenge, solveChallenge } from 'altcha-lib';
import { deriveKey } from 'altcha-lib/algorithms/web/pbkdf2';

/** A challenge is good for four minutes. */
const GIVE_UP_MS = 200_000;

export const solve = (challenge: Challenge) => solveChallenge({ challenge, deriveKey, timeout: GIVE_UP_MS });
