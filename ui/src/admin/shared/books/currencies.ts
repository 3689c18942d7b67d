//! The currencies that a till can be opened in.
import { language } from '$lib/i18n/words.svelte';
import { client, given } from '$lib/api/client';

export function currencies(chosen: string): { code: string; name: string }[] {
  const names = new Intl.DisplayNames([language()], { type: 'currency' });
  return [...new Set([chosen, ...Intl.supportedValuesOf('currency')])].sort().map((code) => ({ code, name: names.of(code) ?? code }));
}

/** Undefined if nothing in the house has a price yet. */
export const usualCurrency = async (): Promise<string | undefined> =>
  (await given(client.GET('/api/v1/price-defaults'))).currency ?? undefined;

export const houseCurrency = async (): Promise<string> => (await usualCurrency()) ?? 'EUR';
