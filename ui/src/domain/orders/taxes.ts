// What a tax is called on a receipt.
import type { Schemas } from '$lib/api/client';
import { percent } from '$lib/i18n/format';
import { say } from '$lib/i18n/words.svelte';

/** The server calls the tax on an order line "VAT" if no ticket has its rate, so only the rate tells two such apart. */
export function taxName({ name, basis_points }: Schemas['ReceiptTax'], hasLines: boolean): string {
  if (!hasLines || name !== 'VAT') return name;
  return `${say('vat')} ${percent(basis_points / 10_000, 2)}`;
}
