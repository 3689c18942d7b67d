// The price beside each ticket type that a held ticket can be changed to.
import type { Schemas } from '$lib/api/client';
import { money } from '$lib/i18n/format';
import { t } from 'texts:base';
import { priceOf, ticketsOf } from '$domain/basket/tickets';

const isReduced = (ticket: Schemas['PricedTicket']) =>
  ticket.member_benefit ||
  ticket.ticket_types?.some(({ id, price }) => id === ticket.ticket_type && price.amount !== priceOf(ticket).amount);

/** A code or a membership may lower another type's price, which is only known once that type is chosen. */
export function typePrice(
  hold: Schemas['Hold'],
  ticket: Schemas['PricedTicket'],
  type: Schemas['TicketTypeChoice'],
): string {
  if (type.id === ticket.ticket_type) return money(priceOf(ticket), true);
  const price = money(type.price, true);
  return type.price.amount && (hold.voucher || ticketsOf(hold).some(isReduced)) ? t('price.most', { price }) : price;
}
