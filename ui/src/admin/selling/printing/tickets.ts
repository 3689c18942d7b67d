//! Prints tickets of an order with their current codes.
import { client, given, type Schemas } from '$lib/api/client';
import { asAddress, codeOf } from '$lib/api/pictures';
import { day, money, time } from '$lib/i18n/format';
import { say } from '$lib/i18n/words.svelte';
import { seatNamed } from '$domain/showtimes/rows';
import { accessName } from '$admin/door/scanning/access-label';
import { lineOf } from '$admin/shared/orders/ticket-groups';
import { credentials, houses, organization } from '$admin/shared/session/session.svelte';
import type { Field } from '$admin/shared/printing/layout';
import { printer, printOut } from '$admin/shared/printing/printer.svelte';
import Tickets from './Tickets.svelte';
import { word } from 'texts:admin-printing';

/** What one ticket says. `code` is the address of the picture. */
export type Printed = Record<Field, string>;

/** Codes are fetched so many at a time: a group may have 500. */
const BATCH = 6;

export const houseName = (): string => houses().find((one) => one.organization === organization())?.name ?? '';

/** After any discount and with the ticket's fees. */
function priceOf(order: Schemas['Order'], ticket: Schemas['Ticket']): string {
  if (!order.exchanges?.some(({ new_tickets, new_value }) => new_value.amount && new_tickets.includes(ticket.id)) && order.payments.some((payment) => payment.kind === 'comp')) return word('printing.free');
  const place = lineOf(order, ticket);
  return place ? money({ ...place.price, amount: place.price.amount - (place.discount?.amount ?? 0) + place.fees.amount }) : '';
}

async function printed(order: Schemas['Order'], ticket: Schemas['Ticket'], showtime: Schemas['Showtime'] | undefined): Promise<Printed> {
  const item = order.items.find((one) => one.showtime === ticket.showtime);
  const zone = item?.zone ?? 'UTC';
  const type = showtime?.price_tiers.find((tier) => tier.id === ticket.tier)?.ticket_types?.find((one) => one.id === ticket.ticket_type)?.name;
  const { seat, section } = ticket.place ? seatNamed(ticket.label) : { seat: ticket.label, section: '' };
  return {
    house: houseName(),
    title: item?.title ?? '',
    when: `${day(ticket.starts_at, zone)}, ${time(ticket.starts_at, zone)}`,
    // The section comes last, because narrow stock cuts off the end.
    seat: section ? `${seat} · ${section}` : seat,
    price: [accessName(ticket.seat?.attributes), type, priceOf(order, ticket), ticket.entrance && say('entrance', { name: ticket.entrance })].filter(Boolean).join(' · '),
    number: ticket.number,
    code: asAddress(await codeOf(ticket.id, credentials())),
  };
}

/** Prints the valid tickets, or those of them that are named. Throws if a code cannot be fetched, so that no stock is wasted. */
export async function printTickets(order: Schemas['Order'], only?: readonly string[]): Promise<void> {
  const wanted = order.tickets.filter((ticket) => ticket.state === 'valid' && (!only || only.includes(ticket.id)));
  if (!wanted.length) return;
  const showtimes = await Promise.all([...new Set(wanted.map((ticket) => ticket.showtime))].map((showtime) => given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime } } }))));
  const tickets: Printed[] = [];
  for (let from = 0; from < wanted.length; from += BATCH) {
    tickets.push(...await Promise.all(wanted.slice(from, from + BATCH).map((ticket) => printed(order, ticket, showtimes.find(({ id }) => id === ticket.showtime)))));
  }
  await printOut(Tickets, { tickets, layout: printer() }, printer());
}
