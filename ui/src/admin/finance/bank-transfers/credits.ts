//! What can be done with a credit, and which orders it may be meant for.
import type { Schemas } from '$lib/api/client';
import { has } from '$admin/kit/fold';
import { transferDue } from '$admin/shared/orders/owed';
import { signedAmount } from './credit-lists';

type Credit = Schemas['BankCredit'];
type Order = Schemas['Order'];
export type Decision = 'assign' | 'ignore' | 'returned';

const DECISIONS: Record<string, Decision[]> = { unmatched: ['assign', 'ignore'], ignored: ['assign'], short: ['assign', 'returned'], to_return: ['returned', 'assign'] };
/** The most likely one comes first. */
export const decisionsFor = ({ state, doubt, rest }: Credit): Decision[] => {
  // Part of an invoice counts at once, and leaves nothing to decide.
  if (state === 'short' && !rest.amount) return [];
  const decisions = DECISIONS[state] ?? [];
  if (doubt === 'reversal') return decisions.filter((decision) => decision !== 'assign');
  return doubt === 'reversed' && state === 'unmatched' ? ['ignore', 'assign'] : decisions;
};

/** The doubt about a credit, until staff have decided. A batch's sum is settled by answering its question. */
export const openDoubt = ({ state, doubt }: Credit) => (state === (doubt === 'batch_sum' ? 'uncertain' : 'unmatched') ? doubt : undefined);

/** The money that a decision is about: all of a credit that belongs to no order, and otherwise what is left of it. */
export const undecided = (credit: Credit): Schemas['Money'] => (credit.state === 'unmatched' || credit.state === 'ignored' ? signedAmount(credit) : credit.rest);

const compact = (text: string): string => text.replace(/[\s\p{Pd}]/gu, '').toUpperCase();
/** An IBAN as it is printed. */
export const inFours = (iban: string): string => compact(iban).replace(/.{4}(?=.)/g, '$& ');

export const isFoundBy = ({ id, booking_reference: reference, buyer, transfer }: Order, search: string): boolean =>
  has(`${buyer.name ?? ''} ${buyer.email ?? ''} ${id}`, search) || [transfer?.reference ?? '', reference].some((text) => compact(text).includes(compact(search)));

export const suggestionFor = ({ suggestions }: Credit, order: Order) => suggestions?.find((suggestion) => suggestion.order === order.id);

/** An order by transfer or on invoice can take a credit even when it is paid or cancelled. */
const takesTransfers = ({ payments, total }: Order, currency: string): boolean => payments.some(({ method, kind }) => method === 'transfer' || kind === 'invoice') && total.currency === currency;
/** A refund that came back can belong to any order that was sold, however it was paid. */
const takesReturned = ({ tickets, gift, state, total }: Order, currency: string): boolean => (tickets.length > 0 || (!!gift && (state === 'paid' || state === 'refunded'))) && total.currency === currency;

/** The orders that can take a credit, each once. Suggested ones and those with the payer's name come first, then those with the same amount. */
export function candidates(credit: Credit, orders: Order[]): Order[] {
  const { amount, currency } = undecided(credit);
  const likeness = (order: Order) => (suggestionFor(credit, order) ? 2 : 0) + (order.buyer.name && has(credit.payer, order.buyer.name) ? 2 : 0) + (transferDue(order)?.amount === amount ? 1 : 0);
  const isOther = (order: Order) => !credit.orders.some(({ id }) => id === order.id);
  return [...new Map(orders.map((order) => [order.id, order])).values()].filter((order) => (transferDue(order)?.currency === currency || takesTransfers(order, currency) || (credit.doubt === 'returned' && takesReturned(order, currency)) || suggestionFor(credit, order)) && isOther(order)).sort((a, b) => likeness(b) - likeness(a));
}

/** Its order is known then, though Usher has left it to staff to assign the money. */
export const namesInvoice = ({ suggestions }: Pick<Schemas['BankCredit'], 'suggestions'>): boolean =>
  !!suggestions?.some(({ invoice }) => invoice);
