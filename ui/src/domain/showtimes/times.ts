import { dayKey, dayShort, list, time } from '$lib/i18n/format';

/** Times of entry, each with its day unless that is the day of the time `beside`. */
export const timesBeside = (beside: string, all: { startsAt: string; zone: string }[]): string =>
  list(
    all.map(({ startsAt, zone }) =>
      dayKey(startsAt, zone) === dayKey(beside, zone)
        ? time(startsAt, zone)
        : `${dayShort(startsAt, zone)}, ${time(startsAt, zone)}`,
    ),
  );
