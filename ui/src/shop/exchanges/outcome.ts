// How the latest exchange of an order has ended.
import type { Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { queryValue } from './step-links';

const FAILURE_SHOWN_MS = 3 * 86_400_000;

export function hasJustFailed({ exchange_payment: exchange, history }: Schemas['Order']): boolean {
  if (exchange?.state !== 'failed' && !exchange?.refunded?.amount) return false;
  const last = history.filter(({ step }) => step === 'exchanged' || step === 'exchange_failed').at(-1);
  return last?.step === 'exchange_failed' && Date.parse(last.at) > cluster.now() - FAILURE_SHOWN_MS;
}

/** The tickets from the exchange that the buyer has just confirmed, whose number is in the URL. */
export const justIssued = ({ exchanges = [] }: Schemas['Order']): string[] =>
  exchanges.length === Number(queryValue('exchange')) ? (exchanges.at(-1)?.new_tickets ?? []) : [];
