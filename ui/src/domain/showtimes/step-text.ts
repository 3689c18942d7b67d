// Tells buyers how long an early price lasts.
import { dayShort, money, time } from '$lib/i18n/format';
import type { TicketType, Tier } from '$domain/seat-map/tiers';
import { t } from 'texts:steps';

/** What ends a type's price, and what follows it. Empty for a regular price. */
export function stepText({ steps: [now, next] = [], usual }: TicketType, zone: string): string {
  if (!now?.left && !now?.until) return '';
  const when = now.until ? `${dayShort(now.until, zone)}, ${time(now.until, zone)}` : '';
  const end = t(!now.left ? 'step.until' : when ? 'step.both' : 'step.left', { n: now.left ?? 0, when });
  // The steps have what everybody pays, which is not what follows a member's price.
  return next && !usual ? t('step.then', { end, price: money(next.total, true) }) : end;
}

/** For one stepper of "Who's coming?", which stands for a type in all of these tiers. */
export function stepTexts(tiers: Tier[], name: string, zone: string, inLanguage: (text: string) => string): string[] {
  return tiers.flatMap((tier) => {
    const type = tier.types.length > 1 ? tier.types.find((one) => one.name === name) : !name && tier.types[0];
    const text = type && stepText(type, zone);
    return !text ? [] : tiers.length > 1 ? `${inLanguage(tier.name)}: ${text}` : text;
  });
}
