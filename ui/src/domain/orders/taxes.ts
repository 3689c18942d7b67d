// What a tax is called on a receipt.
import type { Schemas } from '$lib/api/client';
import { percent } from '$lib/i18n/format';
import { t } from 'texts:base';

/** The server calls the tax on an order line "VAT" if no ticket has its rate, so only the rate tells two such apart. */
export function taxName({ name, basis_points }: Schemas['ReceiptTax'], hasLines: boolean): string {
  if (!hasLines || name !== 'VAT') return name;
  return `${t('vat')} ${percent(basis_points / 10_000, 2)}`;
}
