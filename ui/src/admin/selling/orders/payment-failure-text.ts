import { sayIf } from '$lib/i18n/words.svelte';

/** Puts a payment provider's code into words. An unknown one stays recognisable, for the provider's support. */
export const failureText = (why: string): string =>
  sayIf(`failure.${why}`) ?? why.replace(/\b[a-z]+(_[a-z]+)+\b/g, (code) => code.replaceAll('_', ' '));
