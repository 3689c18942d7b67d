//! What a month's checks found, in words.
import { signedIn } from '$admin/kit/money/format';
import type { Check, Month } from './months';
import { dayName } from './month-names';
import { t } from 'texts:admin-month';

/** The differences from the bank or the provider in each currency, such as "+€30.00, −CHF 5.00". */
function differences(month: Month, source: 'bank' | 'provider'): string {
  const amounts = month.sections.flatMap((section) => {
    const difference = section[source]?.difference;
    return difference ? [signedIn(section.currency)(difference)] : [];
  });
  return amounts.join(', ');
}

/** Says what is missing for a check that is not passed. */
export function describeProblem(month: Month, { kind, status, count }: Check): string {
  if (kind === 'order' && status === 'warning') return t('month.check.order.first');
  if (kind === 'statements' || kind === 'provider_read') {
    const [until, zone] =
      kind === 'statements' ? [month.statement_until, 'UTC'] : [month.provider_until, month.time_zone];
    return until ? t(`month.check.${kind}.not`, { day: dayName(until, zone) }) : t(`month.check.${kind}.never`);
  }
  if (kind === 'statement_gaps') {
    const gaps = (month.statement_gaps ?? []).map(({ first_day: first, last_day: last }) =>
      first === last ? dayName(first) : `${dayName(first)} – ${dayName(last)}`,
    );
    return t('month.check.statement_gaps.not', { days: gaps.join(', ') });
  }
  if (kind === 'bank' || kind === 'provider_balance') {
    return t(`month.check.${kind}.not`, { amount: differences(month, kind === 'bank' ? 'bank' : 'provider') });
  }
  return t(`month.check.${kind}.not`, { count });
}
