// An event's rules for exchanges and resale, as sentences for the notice at the order button.
import type { Schemas } from '$lib/api/client';
import { money } from '$lib/i18n/format';
import { language } from '$lib/i18n/words.svelte';
import { noticePeriod, type SoldEvent } from './refund-rules';
import { t } from 'texts:legal';

function sentences(rule: Schemas['ExchangeRule'], currency: string): string[] {
  const { until_minutes_before_start: minutes, any_event, max = 1, free = 0, fee = 0, lower_price = 'refund' } = rule;
  const until = minutes
    ? t('sale.exchange.before', { period: noticePeriod(minutes, language()) })
    : t('sale.exchange.start');
  const times = t('sale.exchange.times', { n: max });
  const cost = !fee || free >= max ? 'free' : free ? 'later' : 'fee';
  return [
    t(any_event ? 'sale.exchange.event' : 'sale.exchange.date', { times, until }),
    t(`sale.exchange.${cost}`, { n: free, fee: money({ amount: fee, currency }, true) }),
    t(`sale.exchange.${lower_price}`),
  ];
}

/** Empty if the event allows neither. */
export const exchangeTerms = ({ exchanges, resale }: SoldEvent, currency: string): string =>
  [...(exchanges ? sentences(exchanges, currency) : []), ...(resale ? [t('sale.resale')] : [])].join(' ');
