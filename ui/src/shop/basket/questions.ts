//! The questions of all events in a basket.
import { type Field, fieldsOf, keyOf } from '$domain/orders/questions';
import type { Line } from './contents.svelte';

export type EventFields = { event: string; title: string; fields: Field[] };

/**
 * An order numbers its tickets across all performances, so the numbers shift when the basket changes. Each field's key
 * therefore names its seat, and an answer stays with it. A pass is asked for its first date. A subscription is asked
 * nothing, but its tickets count.
 */
export function questionsOf(all: Line[]): EventFields[] {
  const lines = all.filter(({ hold }) => !hold.package || hold.package.pass);
  const tickets = all.flatMap((line) =>
    line.showtimes.flatMap((_, nth) =>
      line.tickets.map((ticket) => (!nth && lines.includes(line) ? { ticket, line } : undefined)),
    ),
  );
  const events = new Map(lines.map(({ show }) => [show.event.id, show.event]));
  return [...events.values()]
    .map(({ id, title, questions = [] }) => {
      const hasSeveralDates = lines.filter(({ show }) => show.event.id === id).length > 1;
      const numbered = tickets.flatMap((place, number) => {
        if (place?.line.show.event.id !== id) return [];
        const { ticket, line } = place;
        const pass = line.hold.package?.name;
        const parts = [pass ?? (hasSeveralDates && line.when), (!pass || ticket.seat) && ticket.label];
        return { number, label: parts.filter(Boolean).join(': ') };
      });
      const fields = fieldsOf(id, questions, numbered).map((field) => {
        const place = tickets[field.ticket ?? -1];
        const seat = place ? encodeURIComponent(`${place.line.item.showtime}-${place.ticket.key}`) : '';
        return { ...field, key: keyOf(id, field.question.id) + seat };
      });
      return { event: id, title, fields };
    })
    .filter(({ fields }) => fields.length);
}
