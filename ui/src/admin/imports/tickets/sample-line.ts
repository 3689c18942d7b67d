// A line of the file in words, as it will be stored.
import { type Entry, ticketOf } from '$admin/shared/spreadsheets/columns';
import type { Show } from './shows';
import { t } from 'texts:admin-moving';

const NAMED = ['row', 'seat', 'order', 'code'] as const;

export function storedTicket(entry: Entry, shows: Show[]) {
  const { name = '', email, phone, ticket_type } = ticketOf(entry, undefined);
  const { event, venue, section, place, price, currency, count, covers } = entry;
  const when = shows.find(({ entries }) => entries.includes(entry))?.when ?? [];
  const [row, seat, order, code] = NAMED.map((one) => entry[one] && `${t(`moving.column.${one}`)} ${entry[one]}`);
  const amount = /^[\d.,]+$/.test(price) ? `${price} ${currency}`.trim() : price;
  return {
    name,
    contact: [email, phone].filter(Boolean).join(' · '),
    more: [
      event,
      when.map((one) => one.replace('T', ' ').replace('Z', ' UTC')).join(' / '),
      venue,
      section,
      row,
      seat || place,
      ticket_type,
      count > 1 ? t('moving.sum.tickets', { n: count }) : '',
      amount && t('moving.sample.price', { n: covers, amount }),
      entry.meaning === 'unpaid' || entry.owes ? t('moving.owed') : '',
      order,
      code,
    ],
  };
}
