// What a subscriber has agreed to and may do, as sentences for the subscription's page and the checkout.
import type { Schemas } from '$lib/api/client';
import { exchangeTerms } from '$shop/legal/exchange-terms';
import { mostReturns, type Offer } from '$domain/subscriptions/offer';
import { t } from 'texts:subscriptions';

/** A subscriber gets nothing back for a cheaper seat, whatever the rule says for single tickets. */
export function exchangeRule(rule: Schemas['ExchangeRule'], { prices }: Pick<Offer, 'prices'>): string {
  const currency = prices[0]?.price.currency ?? 'EUR';
  const terms = exchangeTerms({ title: '', exchanges: { ...rule, lower_price: 'keep' } }, currency);
  return rule.fee ? `${terms} ${t('season.exchanges.each')}` : terms;
}

export const returnRule = (offer: Offer): string =>
  mostReturns(offer) ? t('season.perk.give.more', { n: mostReturns(offer) }) : '';

export const renewalRule = ({ continuing }: Offer): string => t(continuing ? 'season.continuing' : 'season.once');

export const refundRule = ({ continuing }: Offer): string =>
  t(continuing ? 'season.continuing.refund' : 'season.final');
