// A house that takes only bank transfers sells nothing online in the last days before a performance.
import { client, given, type Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { dayShort } from '$lib/i18n/format';
import { costsMoney } from '$domain/showtimes/sale';
import { every } from '$admin/shared/showtimes/programme';
import { paymentsOf, readPaymentMethod } from './online-payment-status';

const DAY_MS = 86_400_000;

/** How many days before a performance online sales end for want of a way to pay; 0 if they do not. */
export async function readCutOff(): Promise<number> {
  if (paymentsOf(await readPaymentMethod()) !== 'transfer') return 0;
  const { days, grace_days } = await given(client.GET('/api/v1/bank-account'));
  return days + grace_days;
}

export function countTooSoon(dates: Pick<Schemas['Showtime'], 'starts_at' | 'state'>[], days: number, now: number) {
  const isSoon = (start: number) => start > now && start < now + days * DAY_MS;
  return dates.filter(
    ({ state, starts_at }) => (state === 'draft' || state === 'on_sale') && isSoon(Date.parse(starts_at)),
  ).length;
}

/** How many performances are on sale but too soon, and which is the first. */
export async function readTooSoon(): Promise<{ n: number; title: string; when: string } | undefined> {
  const [days, now] = [await readCutOff(), cluster.now()];
  if (!days) return undefined;
  const [from, until] = [new Date(now).toISOString(), new Date(now + days * DAY_MS).toISOString()];
  const onSale = await every({ from, until, state: 'on_sale' });
  const dates = onSale.filter((date) => costsMoney(date) && countTooSoon([date], days, now));
  const [first] = dates;
  return first && { n: dates.length, title: first.title, when: dayShort(first.starts_at, first.zone ?? 'UTC') };
}
