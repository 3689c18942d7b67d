// What a subscriber has agreed to and may do, as sentences for the subscription's page and the checkout.
import type { Schemas } from '$lib/api/client';
import { exchangeTerms } from '$shop/legal/exchange-terms';
import { mostReturns, type Offer } from '$domain/subscriptions/offer';
import { textFor } from './subscription-text';
import { t } from 'texts:subscriptions';

/** A subscriber gets nothing back for a cheaper seat, whatever the rule says for single tickets. */
export function exchangeRule(rule: Schemas['ExchangeRule'], offer: Pick<Offer, 'prices'> & { pass?: boolean }): string {
  const currency = offer.prices[0]?.price.currency ?? 'EUR';
  const terms = exchangeTerms({ title: '', exchanges: { ...rule, lower_price: 'keep' } }, currency);
  return rule.fee ? `${terms} ${textFor(offer, 'season.exchanges.each')}` : terms;
}

export const returnRule = (offer: Offer): string =>
  mostReturns(offer) ? t('season.perk.give.more', { n: mostReturns(offer) }) : '';

export const renewalRule = ({ continuing, pass }: Offer): string =>
  pass ? '' : t(continuing ? 'season.continuing' : 'season.once');

export const refundRule = (offer: Offer): string =>
  textFor(offer, offer.continuing ? 'season.continuing.refund' : 'season.final');
