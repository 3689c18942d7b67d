//! Figures and times as the till, the reports and the invoices show them.
import { date, money, percent } from '$lib/i18n/format';
import { language } from '$lib/i18n/words.svelte';

export const count = (value: number): string => value.toLocaleString(language());
export const taxRate = (basisPoints: number): string => percent(basisPoints / 10_000, 2);

/** Formats amounts of one currency, with a proper minus sign and never as minus zero. */
export const amountIn = (currency: string) => (amount: number, short = false): string => money({ amount: amount || 0, currency }, short).replace('-', '−');
/** The same, with a plus sign before positive amounts. */
export const signedIn = (currency: string) => (amount: number): string => (amount > 0 ? '+' : '') + amountIn(currency)(amount);

/** A calendar day such as `2027-01-08`. */
export const calendarDay = (day: string): string => date(day, 'UTC', { dateStyle: 'medium' });
