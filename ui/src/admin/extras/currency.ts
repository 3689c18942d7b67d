import { client, given } from '../../api/client';
import { usualCurrency } from '../till/currencies';

/** The currency that most of a house's amounts are in. A fund has none of its own. */
export const houseCurrency = async (): Promise<string> =>
  (await usualCurrency()) ?? (await given(client.GET('/api/v1/gift-shop'))).currency;
