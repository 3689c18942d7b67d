//! The gift vouchers that somebody means to pay with: they outlast a reload, and seats that have to be held again.
import { client, given } from '$lib/api/client';
import { store, stored, visit } from '$lib/api/storage';

const CODES = 'usher.gifts';

/** A code as the server compares it. */
export const codeIn = (typed: string): string => typed.replace(/\s/g, '').toUpperCase();
export const keptCodes = (): string[] => stored<string[]>(CODES, [], visit);
export const keepCodes = (codes: string[]): void => store(CODES, codes, visit);

/** What is on a gift voucher; nothing if the code is unknown or the request fails. */
export const balanceOf = (organization: string, code: string) =>
  given(client.POST('/api/v1/gift-balance', { body: { organization, code } })).catch(() => undefined);

/** One order takes this many gift vouchers. */
export const CODES_MAX = 5;
