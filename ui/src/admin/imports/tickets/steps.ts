//! Creates venues, plans, events and dates one request at a time, and removes them again. The API has no transaction for this.
import { client, given } from '$lib/api/client';
import { problemOf } from '$lib/api/problem';
import { type NewDate, planOf } from './proposal';
import { CREATE, keyOf } from './shows';

export const KINDS = ['venue', 'plan', 'event', 'date'] as const;
export type Kind = (typeof KINDS)[number];
/** `shows` are those of the file that a date is for. `partial` marks a plan that only has the sold seats. */
export type Thing = { kind: Kind; name: string; shows?: string[]; partial?: boolean };
export type Made = Thing & { id: string };
export type Step = Thing & { run: () => Promise<string> };

/** The requests for these dates, each after those that it depends on. Nothing is sent until a step is run. */
export function stepsOf(dates: NewDate[], planName: string): Step[] {
  const [steps, ids] = [new Map<string, Step>(), new Map<string, string>()];
  /** Adds a step unless it is there already, and returns a way to get the id once it has run. */
  function once(name: string, thing: Thing, send: () => Promise<{ id?: string | null }>): () => string {
    const key = `${thing.kind} ${name}`;
    const id = () => ids.get(key) as string;
    const run = async () => {
      ids.set(key, (await send()).id as string);
      return id();
    };
    if (!steps.has(key)) steps.set(key, { ...thing, run });
    return id;
  }
  dates.forEach(({ hall, plan: chosen, title, event: known, starts_at, tiers, shows }, nth) => {
    const name = hall.name.trim();
    const venue = hall.venue !== CREATE ? () => hall.venue : once(keyOf(name), { kind: 'venue', name }, () => given(client.POST('/api/v1/venues', { body: { name, zone: hall.zone } })));
    const plan = chosen !== CREATE ? () => chosen : once(hall.key, { kind: 'plan', name, partial: hall.draft.seats.length > 0 }, () => given(client.POST('/api/v1/venues/{venue}/plans', {
      // Plans with the same name count as versions of one plan, and a venue may have several halls.
      params: { path: { venue: venue() }, query: { name: hall.text ? `${planName}: ${hall.text}` : planName } },
      headers: { 'content-type': 'text/csv; charset=utf-8' }, body: planOf(hall) as never, bodySerializer: (text) => text as unknown as BodyInit,
    })));
    const event = known ? () => known : once(keyOf(title), { kind: 'event', name: title }, () => given(client.POST('/api/v1/events', { body: { title, state: 'draft' } })));
    once(String(nth), { kind: 'date', name: title, shows }, () =>
      given(client.POST('/api/v1/events/{event}/showtimes', { params: { path: { event: event() } }, body: { plan: plan(), starts_at, price_tiers: tiers, state: 'draft' } })));
  });
  return [...steps.values()];
}

const DELETE: Record<Kind, (id: string) => Promise<unknown>> = {
  venue: (venue) => given(client.DELETE('/api/v1/venues/{venue}', { params: { path: { venue } } })),
  plan: (plan) => given(client.DELETE('/api/v1/plans/{plan}', { params: { path: { plan } } })),
  event: (event) => given(client.DELETE('/api/v1/events/{event}', { params: { path: { event } } })),
  date: (showtime) => given(client.DELETE('/api/v1/showtimes/{showtime}', { params: { path: { showtime } } })),
};

/** Whether it is gone. The server keeps what is in use, such as a date with orders. Throws if it is worth trying again. */
export async function remove({ kind, id }: Made): Promise<boolean> {
  try {
    await DELETE[kind](id);
    return true;
  } catch (error) {
    const { status } = problemOf(error);
    if (status !== 404 && status !== 409) throw error;
    return status === 404;
  }
}
