// An event's rules for exchanges and resale, as sentences for the notice at the order button.
import type { Schemas } from '$lib/api/client';
import { money } from '$lib/i18n/format';
import { language } from '$lib/i18n/words.svelte';
import { noticePeriod, type SoldEvent } from './refund-rules';
import { tell } from 'texts:legal';

function sentences(rule: Schemas['ExchangeRule'], currency: string): string[] {
  const { until_minutes_before_start: minutes, any_event, max = 1, free = 0, fee = 0, lower_price = 'refund' } = rule;
  const until = minutes
    ? tell('sale.exchange.before', { period: noticePeriod(minutes, language()) })
    : tell('sale.exchange.start');
  const times = tell('sale.exchange.times', { n: max });
  const cost = !fee || free >= max ? 'free' : free ? 'later' : 'fee';
  return [
    tell(any_event ? 'sale.exchange.event' : 'sale.exchange.date', { times, until }),
    tell(`sale.exchange.${cost}`, { n: free, fee: money({ amount: fee, currency }, true) }),
    tell(`sale.exchange.${lower_price}`),
  ];
}

/** Empty if the event allows neither. */
export const exchangeTerms = ({ exchanges, resale }: SoldEvent, currency: string): string =>
  [...(exchanges ? sentences(exchanges, currency) : []), ...(resale ? [tell('sale.resale')] : [])].join(' ');
