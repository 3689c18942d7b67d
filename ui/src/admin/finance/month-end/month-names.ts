//! Months and days in the reader's language.
import { date } from '$lib/i18n/format';

export const monthName = (month: string): string => date(`${month}-01`, 'UTC', { month: 'long', year: 'numeric' });

export const dayName = (at: string, zone = 'UTC'): string => date(at, zone, { day: 'numeric', month: 'short' });
