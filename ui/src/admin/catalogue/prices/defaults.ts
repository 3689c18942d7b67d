// The fees and taxes that a house's new events start with.
import { client, given, type Schemas } from '$lib/api/client';
import { currencyOf, type Priced } from './sheet';

export type Defaults = Schemas['PriceDefaults'];

export const readDefaults = (): Promise<Defaults> => given(client.GET('/api/v1/price-defaults'));
export const saveDefaults = ({ fees, taxes }: Pick<Defaults, 'fees' | 'taxes'>): Promise<Defaults> =>
  given(client.PUT('/api/v1/price-defaults', { body: { fees, taxes } }));

export const hasExtras = ({ fees, taxes }: { fees?: unknown[]; taxes?: unknown[] }): boolean =>
  !!(fees?.length || taxes?.length);

/** Fills the defaults in where nothing has been entered. A fixed fee brings its currency along. */
export function withDefaults(prices: Priced, defaults: Defaults | undefined): Priced {
  if (
    !defaults ||
    !hasExtras(defaults) ||
    hasExtras(prices) ||
    prices.price_tiers.some((tier) => tier.categories.length)
  )
    return prices;
  const currency = defaults.fees.find((fee) => fee.amount)?.amount?.currency ?? currencyOf(prices) ?? 'EUR';
  const id = prices.price_tiers[0]?.id ?? 'price';
  const { fees, taxes } = defaults;
  return { fees, taxes, price_tiers: [{ id, name: '', categories: [], price: { amount: 0, currency } }] };
}
