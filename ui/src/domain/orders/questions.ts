//! What an event asks: the fields that it makes, and what of them goes into a request. Pure.
import type { Schemas } from '$lib/api/client';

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
  return [...once, ...tickets.flatMap(({ number, label }) => each.map((question) => ({ key: keyOf(event, question.id, number), event, question, ticket: number, label })))];
}

/** The fields of an order, by the questions as it was asked them, with what was answered. */
export function ofOrder(order: Schemas['Order']): { fields: Field[]; answers: Answers } {
  const asked = order.asked ?? [];
  const fields = [...new Set(asked.map((of) => of.event))].flatMap((event) => {
    const tickets = order.tickets.flatMap((ticket, number) => (ticket.event === event ? [{ number, label: ticket.label }] : []));
    return fieldsOf(event, asked.filter((of) => of.event === event).map((of) => of.question), tickets);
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
