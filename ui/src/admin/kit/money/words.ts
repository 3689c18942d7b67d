//! Texts that the till, the reports and the invoices share.
import { sayIf } from '$lib/i18n/words.svelte';
import { word } from 'texts:admin-books';

export const shared = word;

/** The name of a way to pay; its key if a newer server has one that this page does not know. */
export const methodName = (method: string): string => sayIf(`books.method.${method}`) ?? method;
