// What the events in a sale ask. The desk may leave any answer out, and add it to the order later.
import { client, given, type Schemas } from '$lib/api/client';
import { dayShort, time } from '$lib/i18n/format';
import { peopleIn, ticketsOf } from '$domain/basket/tickets';
import { changed, type Field, fieldsOf, keyOf } from '$domain/orders/questions';
import { Query } from '$admin/kit/query.svelte';
import { type SaleItem, wholeSale } from '$admin/shared/desk/sale-items.svelte';
import type { Sale } from './sale.svelte';

type Event = Schemas['Event'];

/** In the order in which an order numbers its tickets. A pass is asked at its first date, and a subscription never. */
function peopleOf({ hold, showtime, zone }: SaleItem, namesDate: boolean) {
  const { package: held } = hold;
  const when = namesDate ? `${dayShort(showtime.starts_at, zone)}, ${time(showtime.starts_at, zone)}` : '';
  const types = peopleIn(hold);
  const person = (key: string, nth: number, place: string) => ({
    event: showtime.event,
    key: `${showtime.id}-${key}`,
    label: [held?.name ?? when, place, types[nth]].filter(Boolean).join(' · '),
  });
  if (!held) return ticketsOf(hold).map(({ key, label }, nth) => person(key, nth, label));
  return held.dates.flatMap(({ places }, date) =>
    places.map(({ label }, nth) => (held.pass && !date ? person(`${nth}`, nth, label) : undefined)),
  );
}

/** Create it while a component is initialised. */
export class SaleQuestions {
  readonly #events: Query<Event[], string>;

  constructor(private readonly sale: Sale) {
    const read = (event: string) => given(client.GET('/api/v1/events/{event}', { params: { path: { event } } }));
    const all = () => [sale.desk, ...sale.others].map(({ showtime }) => showtime.event);
    this.#events = new Query(
      () =>
        all()
          .filter((id, nth, ids) => ids.indexOf(id) === nth)
          .join(),
      (ids) => Promise.all(ids.split(',').map(read)),
    );
  }

  /** The numbers shift when the sale changes, so each field's key names its place, and an answer stays with it. */
  get byEvent(): { event: Event; fields: Field[] }[] {
    const { items } = this.sale;
    const people = items.flatMap((item) => peopleOf(item, items.length > 1));
    return (this.#events.value ?? []).flatMap((event) => {
      const own = people.flatMap((one, number) => (one?.event === event.id ? { ...one, number } : []));
      const fields = fieldsOf(event.id, event.questions ?? [], own).map((field) => ({
        ...field,
        key: keyOf(event.id, field.question.id) + encodeURIComponent(people[field.ticket ?? -1]?.key ?? ''),
      }));
      return own.length && fields.length ? { event, fields } : [];
    });
  }

  get answers(): Schemas['GivenAnswer'][] {
    return this.byEvent.flatMap(({ fields }) => changed(fields, wholeSale.answers));
  }
}
