// Describes anything unusual about a subscriber's seats.
import { now } from '$lib/api/now.svelte';
import { money } from '$lib/i18n/format';
import { seatsIn } from '$admin/shared/desk/places';
import { startOf } from '$admin/shared/subscriptions/subscription';
import type { Renewal, Right } from './renewal';
import { t } from 'texts:admin-renewal';

const OBSTACLES = ['out_of_use', 'taken', 'no_price', 'no_substitute'] as const;

export function obstacleOf({ obstacle }: Right): string {
  if (!obstacle) return '';
  const { reason, starts_at, zone } = obstacle;
  const why = t(`renew.obstacle.${OBSTACLES.find((one) => one === reason) ?? 'out_of_use'}`);
  return starts_at ? `${startOf({ starts_at, zone })}: ${why}` : why;
}

/** There is one word for leaving, and a remark says how it came about. */
export function stateOf({ state, untold, overdue }: Right): string {
  if (untold) return t('renew.group.untold');
  if (overdue) return t('renew.state.overdue');
  return t(`renew.state.${state === 'lapsed' || state === 'cancelled' ? 'ended' : state}`);
}

export const arrearsOf = ({ arrears }: Right): string => (arrears ? t('renew.arrears', { sum: money(arrears) }) : '');

export const remarksOn = (right: Right): string[] =>
  [
    obstacleOf(right),
    arrearsOf(right),
    right.state === 'lapsed' || right.state === 'cancelled' ? t(`renew.why.${right.state}`) : '',
    right.former?.length && right.seats.length ? t('renew.former', { seats: seatsIn(right.former).join(' · ') }) : '',
    ...right.substitutes.map((one) =>
      t('renew.substitute', { when: startOf(one), seats: seatsIn(one.labels).join(' · ') }),
    ),
  ].filter(Boolean);

export const isPastDeadline = ({ answer_by }: Right): boolean => Date.parse(answer_by ?? '') < now();

export const whyUntold = (right: Right): string =>
  [
    t(right.email ? 'renew.untold.email' : 'renew.untold.no_email'),
    right.has_postal_address ? '' : t('renew.untold.no_address'),
    right.phone ? t('renew.untold.phone', { phone: right.phone }) : '',
    isPastDeadline(right) ? t('renew.untold.late') : '',
  ]
    .filter(Boolean)
    .join(' ');

export const unsoldIn = (date: NonNullable<Right['unsold']>[number]): string =>
  t('renew.unsold', { when: startOf(date), seats: seatsIn(date.labels).join(' · ') });

export function wantedBy({ wanted }: Right, tiers: { id: string; name: string }[]): string {
  if (!wanted) return '';
  const spaces = wanted.accessible ? t('renew.wait.spaces', { n: wanted.accessible }) : '';
  const band = tiers.find(({ id }) => id === wanted.tier)?.name;
  return [t('renew.seats.n', { n: wanted.quantity }), spaces, band].filter(Boolean).join(', ');
}

export const howOffered = ({ email }: Right, { phase, offer_days }: Renewal): string =>
  t(`renew.offer.${phase === 'preparing' ? 'later' : email ? 'email' : 'letter'}`, { days: offer_days ?? 0 });
