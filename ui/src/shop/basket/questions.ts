//! The questions of all events in a basket.
import { dayShort, time } from '$lib/i18n/format';
import { type Field, fieldsOf, keyOf } from '$domain/orders/questions';
import type { Line } from './contents.svelte';

export type EventFields = { event: string; title: string; fields: Field[] };

/**
 * An order numbers its tickets across all performances, so the numbers shift when the basket changes. Each field's key
 * therefore names its seat, and an answer stays with it. A subscription is asked nothing, but its tickets count.
 */
export function questionsOf(all: Line[]): EventFields[] {
  const tickets = all.flatMap(({ hold, tickets, show }) =>
    hold.package
      ? hold.package.dates.flatMap(({ places }) => places.map(() => undefined))
      : tickets.map((ticket) => ({ ticket, ...show })),
  );
  const lines = all.filter(({ hold }) => !hold.package);
  const events = new Map(lines.map(({ show }) => [show.event.id, show.event]));
  return [...events.values()]
    .map(({ id, title, questions = [] }) => {
      const hasSeveralDates = lines.filter(({ show }) => show.event.id === id).length > 1;
      const numbered = tickets.flatMap((place, number) => {
        if (!place) return [];
        const {
          ticket,
          event,
          showtime: { starts_at, zone },
        } = place;
        const when = `${dayShort(starts_at, zone ?? 'UTC')}, ${time(starts_at, zone ?? 'UTC')}`;
        return event.id === id ? [{ number, label: hasSeveralDates ? `${when}: ${ticket.label}` : ticket.label }] : [];
      });
      const fields = fieldsOf(id, questions, numbered).map((field) => {
        const place = field.ticket === undefined ? undefined : tickets[field.ticket];
        const seat = place ? encodeURIComponent(`${place.showtime.id}-${place.ticket.key}`) : '';
        return { ...field, key: keyOf(id, field.question.id) + seat };
      });
      return { event: id, title, fields };
    })
    .filter(({ fields }) => fields.length);
}
