// Why tickets cost less than their price, in the same words on every page.
import type { Schemas } from '$lib/api/client';
import { money } from '$lib/i18n/format';
import { sayIf } from '$lib/i18n/words.svelte';
import { t } from 'texts:base';

type Reduced = Pick<Schemas['Receipt'], 'reductions' | 'fees_waived'>;
/** Waived fees have an empty `amount`. */
export type ReductionLine = { name: string; amount: string };

export const reductionName = ({ reason, code }: Omit<Schemas['Reduction'], 'amount'>): string =>
  sayIf(`reduction.${reason}`, { code: code ?? '' })?.trim() ?? t('discount');

export function reductionLines({ reductions = [], fees_waived }: Reduced): ReductionLine[] {
  // The savings of two membership schemes have the same name.
  const sums = new Map<string, Schemas['Money']>();
  for (const { amount, ...why } of reductions) {
    const name = reductionName(why);
    sums.set(name, { ...amount, amount: amount.amount + (sums.get(name)?.amount ?? 0) });
  }
  const lines = [...sums].map(([name, sum]) => ({ name, amount: `−${money(sum)}` }));
  return fees_waived ? [...lines, { name: t('reduction.no_fees'), amount: '' }] : lines;
}

/** For use below a figure from which the reductions have already been taken. */
export const includedReductions = (receipt: Reduced): ReductionLine[] =>
  reductionLines(receipt).map(({ name, amount }) =>
    amount ? { name: t('including', { name }), amount: `(${amount})` } : { name, amount },
  );
