// Hands out the extras that go with a ticket.
import { client, given, type Schemas } from '$lib/api/client';
import { scanOf } from '$admin/door/scanning/codes';
import { oldReadings, readings } from '$admin/door/scanning/scanned';
import { ticketNumberOf } from '$admin/door/scanning/ticket-number';

export type Ticket = Pick<Schemas['NewCollection'], 'code' | 'ticket'>;
export type Scan = Schemas['Collection'] & { ticket: Ticket };

const MISREAD = ['forged', 'unreadable', 'unknown'];

export function collect(showtime: string, body: Schemas['NewCollection']): Promise<Schemas['Collection']> {
  return given(client.POST('/api/v1/showtimes/{showtime}/collections', { params: { path: { showtime } }, body }));
}

export const named = (lines: Schemas['ExtraToCollect'][]): Schemas['NamedLine'][] =>
  lines.map(({ order, line }) => ({ order, line }));

/** The tickets that a text may stand for, the likeliest first. `keys` is the text on an American keyboard. */
export function ticketsFor(text: string, keys: string): Ticket[] {
  const number = ticketNumberOf(text);
  const own = number ? [{ ticket: number }] : readings(text, keys).flatMap((reading) => scanOf(reading) ?? []);
  return [...own, ...oldReadings(text, keys).map((code) => ({ code }))];
}

type Party = Pick<Schemas['PartyWithExtras'], 'booking_reference' | 'ticket'>;
const plain = (reference: string) => reference.toUpperCase().replace(/[\s-]/g, '');

/** A ticket of the party whose booking reference was typed. */
export const ticketsOfReference = (text: string, parties: Party[]): Ticket[] =>
  parties.filter((party) => plain(party.booking_reference) === plain(text)).map(({ ticket }) => ({ ticket }));

export async function collectScanned(showtime: string, text: string, keys: string, parties: Party[]): Promise<Scan> {
  let first: Scan | undefined;
  for (const ticket of [...ticketsOfReference(text, parties), ...ticketsFor(text, keys)]) {
    const scan = { ...(await collect(showtime, ticket)), ticket };
    if (!MISREAD.includes(scan.verdict)) return scan;
    first ??= scan;
  }
  return first ?? { verdict: 'unreadable', lines: [], others: [], ticket: {} };
}
