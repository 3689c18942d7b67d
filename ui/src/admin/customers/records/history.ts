// The entries of a customer's History, from their profile and their orders.
import type { Schemas } from '$lib/api/client';
import { sayIf } from '$lib/i18n/words.svelte';
import { lineName, linesOf } from '$domain/order-lines/lines';
import { outcomesInWords } from '$admin/door/calls/outcomes';
import { singlePerformances, subscriptionsOf } from '$admin/shared/orders/ticket-groups';
import { contactLine, customerName, type Profile, startOf } from '$admin/shared/customers/customer';
import { t } from 'texts:admin-customers';

export type Entry = {
  at: string;
  text: string;
  more?: string;
  link?: { href: string; text: string };
  amount?: Schemas['Money'];
  order?: Schemas['Order'];
  record?: Schemas['CustomerRecord'];
};

const titlesOf = (order: Schemas['Order']): string[] => [
  ...subscriptionsOf(order).map(({ name }) => name),
  ...new Set(singlePerformances(order).map(({ title }) => title)),
  ...linesOf(order).map(lineName),
];

const orderEntry = (order: Schemas['Order']): Entry => ({
  at: order.placed_at,
  text: t('cus.history.order'),
  more: order.gift ? t('gift') : titlesOf(order).join(' · '),
  link: { href: `/admin/order/${order.id}`, text: order.booking_reference },
  order,
});

const creditEntries = ({ credit_history }: Profile): Entry[] =>
  credit_history.map(({ at, kind, amount, gift_voucher, order, booking_reference, by_other }) => ({
    at,
    text: sayIf(`cus.history.credit.${kind}`) ?? t('cus.credit'),
    more: by_other ? t('cus.history.credit.by-other') : undefined,
    link: order
      ? { href: `/admin/order/${order}`, text: booking_reference ?? t('cus.history.order') }
      : { href: `/admin/gifts/${gift_voucher}`, text: t('gift') },
    amount,
  }));

function mergeEntries({ merged, merge_history: steps }: Profile): Entry[] {
  const current = merged.map((record) => ({
    at: record.merged_at ?? record.created_at,
    text: t('cus.history.merged', { name: customerName(record) }),
    more: contactLine(record),
    record,
  }));
  // A merge that still stands is shown from its record, which has the contact details and can be separated.
  const standing = merged.map(({ id }) => steps.find(({ other, action }) => other === id && action === 'merged'));
  const earlier = steps
    .filter((step) => !standing.includes(step))
    .map(({ at, action, other, name }) => ({
      at,
      text: t(action === 'merged' ? 'cus.history.merged' : 'cus.history.separated', {
        name: name || t('cus.history.other'),
      }),
      link:
        name && action === 'separated' && !merged.some(({ id }) => id === other)
          ? { href: `/admin/customer/${other}`, text: t('cus.history.open') }
          : undefined,
    }));
  return [...current, ...earlier];
}

const calledOffEntry = (booking: Schemas['CalledOffBooking']): Entry => ({
  at: booking.called_off_at,
  text: t(
    !booking.order
      ? 'cus.history.cancelled.reservation'
      : booking.postponed
        ? 'cus.history.postponed'
        : 'cus.history.cancelled',
  ),
  more: [
    booking.title,
    startOf(booking),
    outcomesInWords(booking.outcomes) || t('places.n', { n: booking.places }),
  ].join(' · '),
});

/** Latest first. */
export const historyOf = (customer: Profile, orders: Schemas['Order'][]): Entry[] =>
  [
    ...creditEntries(customer),
    ...orders.map(orderEntry),
    ...customer.called_off.map(calledOffEntry),
    ...customer.past_visits.map(({ starts_at: at, came, title }) => ({
      at,
      text: t(came ? 'cus.history.came' : 'cus.history.missed'),
      more: title,
    })),
    ...[...customer.consent_history].reverse().map(({ at, channel, state, source, wording }) => ({
      at,
      text: `${t('cus.marketing')} (${t(`cus.channel.${channel}`)}): ${t(`cus.state.${state}`)}`,
      more: [t(`cus.source.${source}`), wording].filter(Boolean).join(' · '),
    })),
    ...mergeEntries(customer),
  ].sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
