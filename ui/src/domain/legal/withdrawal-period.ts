import { date, day, localZone } from '$lib/i18n/format';

/** The last day of a withdrawal period, which ends at midnight UTC. */
export const lastDay = (endsAt: string): string => day(new Date(Date.parse(endsAt) - 1).toISOString(), 'UTC');

/** A date and time where the visitor is. */
export const receivedAt = (at: string): string =>
  date(at, localZone, {
    day: 'numeric',
    month: 'long',
    year: 'numeric',
    hour: 'numeric',
    minute: '2-digit',
  });
