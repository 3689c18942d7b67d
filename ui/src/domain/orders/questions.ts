//! What an event asks: the fields that it makes, and what of them goes into a request. Pure.
import type { Schemas } from '$lib/api/client';
import { dayShort, time } from '$lib/i18n/format';

export type Question = Schemas['Question'];
/** A question, for one ticket or for all; the key names it in the page, too. */
export type Field = { key: string; event: string; question: Question; ticket?: number; label?: string };
/** What was typed, by the field's key. */
export type Answers = Record<string, string>;
/** A ticket's number in its order, and what its place is called. */
export type Numbered = { number: number; label: string };

export const keyOf = (event: string, question: string, ticket?: number | null): string => `${event}-${encodeURIComponent(question)}-${ticket ?? ''}`;

/** What is asked once comes first, then all that is asked for each ticket, ticket by ticket. */
export function fieldsOf(event: string, questions: readonly Question[], tickets: readonly Numbered[]): Field[] {
  const once = questions.filter((question) => question.per !== 'ticket').map((question) => ({ key: keyOf(event, question.id), event, question }));
  const each = questions.filter((question) => question.per === 'ticket');
  // Standing places share their label, so they are numbered.
  const labelOf = (ticket: Numbered) => {
    const alike = tickets.filter(({ label }) => label === ticket.label);
    return alike.length > 1 ? `${ticket.label} (${alike.indexOf(ticket) + 1})` : ticket.label;
  };
  return [...once, ...tickets.flatMap((ticket) => each.map((question) => ({ key: keyOf(event, question.id, ticket.number), event, question, ticket: ticket.number, label: labelOf(ticket) })))];
}

/** A pass is asked once, by one of its tickets: if it can be, one that the buyer still has. */
function ticketsAt({ tickets, items, season_tickets: seats }: Schemas['Order'], event: string): Numbered[] {
  const passOf = (ticket: Schemas['Ticket']) => seats?.find((seat) => seat.pass && seat.season_ticket === ticket.season_ticket);
  const all = tickets.filter((ticket) => ticket.event === event);
  const hasSeveralDates = new Set(all.filter((ticket) => !passOf(ticket)).map(({ showtime }) => showtime)).size > 1;
  return all.flatMap((ticket) => {
    const [number, pass] = [tickets.indexOf(ticket), passOf(ticket)];
    const zone = items.find(({ showtime }) => showtime === ticket.showtime)?.zone ?? 'UTC';
    if (!pass) return { number, label: hasSeveralDates ? `${dayShort(ticket.starts_at, zone)}, ${time(ticket.starts_at, zone)}: ${ticket.label}` : ticket.label };
    const dates = all.filter((one) => passOf(one) === pass);
    const first = dates.find(({ state, holder }) => state === 'valid' && !holder) ?? dates[0];
    return ticket === first ? { number, label: ticket.seat ? `${pass.package_name}: ${ticket.label}` : pass.package_name } : [];
  });
}

/** The fields of an order, by the questions as it was asked them, with what was answered. */
export function ofOrder(order: Schemas['Order']): { fields: Field[]; answers: Answers } {
  const asked = order.asked ?? [];
  const fields = [...new Set(asked.map((of) => of.event))].flatMap((event) => {
    return fieldsOf(event, asked.filter((of) => of.event === event).map((of) => of.question), ticketsAt(order, event));
  });
  const given = asked.flatMap((of) => of.answers.map((one) => [keyOf(of.event, of.question.id, one.ticket), one.answer]));
  return { fields, answers: Object.fromEntries(given) as Answers };
}

/** Those that were not answered and must be. */
export const missing = (fields: readonly Field[], answers: Answers): Field[] => fields.filter((field) => field.question.required && !answers[field.key]?.trim());

/** What goes into a request: what differs from what was answered before. */
export function changed(fields: readonly Field[], answers: Answers, before: Answers = {}): Schemas['GivenAnswer'][] {
  const now = (field: Field) => answers[field.key]?.trim() ?? '';
  const news = fields.filter((field) => now(field) !== (before[field.key] ?? ''));
  return news.map((field) => ({ event: field.event, question: field.question.id, answer: now(field), ...(field.ticket === undefined ? {} : { ticket: field.ticket }) }));
}
