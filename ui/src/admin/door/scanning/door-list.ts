//! What a door decides without a network, as `docs/api/tickets-and-scanning.md` says: the code is signed by the house, its ticket is on the
//! list that was read before, and nobody is in with it. Pure but for the browser's own cryptography.
//! Deliberately not here: scans that wait to be brought in (see `offline-door.svelte`).
import type { Schemas } from '$lib/api/client';
import { oldCodeHash, scanOf } from './codes';
import { outOfTime, type Slot } from '$domain/offline/times';

const PREFIX = 'USHER1:';
const BASE45 = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:';
const BASE32 = '0123456789abcdefghjkmnpqrstvwxyz';
/** Bytes of version, key, ticket, showtime and generation; the signature is behind them. */
const CLAIM = 37;
const SIGNATURE = 64;
const [TICKET_VERSION, CARD_VERSION] = [1, 2];
/** A card gets its id when it is put in the basket, which may be so long before it is paid for. */
const BASKET_MS = 3_600_000;

type Subject = { ticket: string; showtime: string } | { seasonTicket: string };
export type Claim = Subject & { key: number; generation: number; signed: Uint8Array<ArrayBuffer>; signature: Uint8Array<ArrayBuffer> };
export type Passage = Schemas['Way'] | 'undone';
/** What the list says of a code; `label`: the seat. */
export type Found = { word: Word; ticket?: string; label?: string };
export type Word = 'admitted' | 'left' | 'already_inside' | 'not_inside' | 'wrong_showtime' | 'replaced' | 'forged' | 'not_listed' | 'newer' | 'no.code' | 'too_early' | 'too_late' | 'card.old' | 'card.no_ticket';

/** RFC 9285; nothing if it is not that. */
export function base45(text: string): Uint8Array<ArrayBuffer> | undefined {
  const digits = [...text].map((c) => BASE45.indexOf(c));
  if (digits.includes(-1) || digits.length % 3 === 1) return undefined;
  const bytes: number[] = [];
  for (let i = 0; i < digits.length; i += 3) {
    const [a, b, c] = [digits[i] as number, digits[i + 1] as number, digits[i + 2]];
    const value = a + b * 45 + (c ?? 0) * 2_025;
    if (value > (c === undefined ? 255 : 65_535)) return undefined;
    if (c !== undefined) bytes.push(value >> 8);
    bytes.push(value & 255);
  }
  return Uint8Array.from(bytes);
}

function id(prefix: string, bytes: Uint8Array): string {
  let value = bytes.reduce((all, byte) => (all << 8n) | BigInt(byte), 0n);
  let digits = '';
  for (let i = 0; i < 26; i++) {
    digits = BASE32[Number(value & 31n)] + digits;
    value >>= 5n;
  }
  return `${prefix}_${digits}`;
}

/** When a record was made, in ms by the cluster's clock: the first ten digits of its id. */
const madeAt = (id: string): number => [...id.slice(4, 14)].reduce((ms, digit) => ms * 32 + BASE32.indexOf(digit), 0);

/** What a code claims; whether it is signed by the house is another matter. */
export function claimOf(code: string): Claim | undefined {
  const bytes = code.startsWith(PREFIX) ? base45(code.slice(PREFIX.length)) : undefined;
  if (bytes?.length !== CLAIM + SIGNATURE || (bytes[0] !== TICKET_VERSION && bytes[0] !== CARD_VERSION)) return undefined;
  const number = (at: number) => ((bytes[at] as number) << 8) | (bytes[at + 1] as number);
  const signed = Uint8Array.from([...new TextEncoder().encode(PREFIX), ...bytes.subarray(0, CLAIM)]);
  const subject = bytes[0] === CARD_VERSION ? { seasonTicket: id('stk', bytes.subarray(3, 19)) } : { ticket: id('tkt', bytes.subarray(3, 19)), showtime: id('sht', bytes.subarray(19, 35)) };
  return { ...subject, key: number(1), generation: number(35), signed, signature: bytes.slice(CLAIM) };
}

/** The valid tickets of a showtime as they were when they were read, and who went in and out at this door since. */
export class DoorList {
  private tickets = new Map<string, Schemas['DoorTicket'] & { came: boolean }>();
  /** With timed entry, all slots that this door serves. */
  private slots = new Map<string, Slot>();
  private keys = new Map<number, Uint8Array<ArrayBuffer>>();
  /** Tickets by the hashes of the codes that they had in another ticket system. */
  private old = new Map<string, string>();
  /** Tickets by their printed numbers. */
  private numbers = new Map<string, string>();
  /** Tickets by the season ticket whose card stands for them. */
  private cards = new Map<string, string>();
  private organization = '';
  /** When the list was read, by the cluster's clock. */
  private readAt = Infinity;
  /** Whether they are inside, for those who have passed this door and are not on the list. */
  private unlisted = new Map<string, boolean>();

  constructor(private readonly showtime: string) {}

  /** Takes a newer list in the place of the old one. */
  learn(tickets: Schemas['DoorTicket'][], keys: Schemas['TicketKey'][], organization = '', slots: Slot[] = [], readAt = Infinity): void {
    this.readAt = readAt;
    this.unlisted.clear();
    this.slots = new Map(slots.map((slot) => [slot.id, slot]));
    this.organization = organization;
    this.old = new Map(tickets.flatMap(({ ticket, old_code }) => (old_code ? [[old_code, ticket]] : [])));
    this.numbers = new Map(tickets.map(({ ticket, number }) => [number, ticket]));
    this.cards = new Map(tickets.flatMap(({ ticket, card }) => (card ? [[card.season_ticket, ticket]] : [])));
    this.tickets = new Map(tickets.map((one) => [one.ticket, { ...one, came: one.came || one.inside || !!this.tickets.get(one.ticket)?.came }]));
    const raw = (x: string) => Uint8Array.from(atob(x.replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0));
    this.keys = new Map(keys.map(({ kid, x }) => [Number(kid), raw(x)]));
  }

  /** Whether there are tickets from another ticket system among them. */
  get hasOld(): boolean {
    return this.old.size > 0;
  }

  /** Somebody went in or out, here or as a node said, or their admission was undone. */
  passed(ticket: string, way: Passage): void {
    const of = this.tickets.get(ticket);
    if (of) [of.inside, of.came] = [way === 'in', way !== 'undone'];
    else if (way === 'undone') this.unlisted.delete(ticket);
    else this.unlisted.set(ticket, way === 'in');
  }

  about(ticket: string): Partial<Schemas['DoorTicket']> & { startsAt: string | undefined } {
    const of = this.tickets.get(ticket);
    return { ticket, ...of, startsAt: this.slots.get(of?.showtime ?? '')?.starts_at };
  }

  /** With `now`, a first entry outside the ticket's slot is refused. `isVouchedFor` admits a code that is newer than the list. */
  async judge(text: string, way: Schemas['Way'], now?: number, isVouchedFor = false): Promise<Found> {
    const what = scanOf(text);
    if (what && 'ticket' in what) return this.admit(what.ticket, Infinity, way, now);
    const claim = what && claimOf(what.code);
    const signature = claim && (await this.signatureOf(claim));
    // A ticket that was imported from another Usher has a code in our format, signed with a key that we do not have.
    const imported = signature === 'valid' ? undefined : await this.byOldCode(text);
    if (imported) return this.admit(imported, Infinity, way, now);
    if (!claim) return { word: 'no.code' };
    const isForOther = 'showtime' in claim && claim.showtime !== this.showtime && !this.slots.has(claim.showtime);
    // Such a ticket may also have been imported for another performance, whose list this door does not have.
    if (signature === 'invalid') return { word: isForOther && this.hasOld ? 'not_listed' : 'forged' };
    const isNewer = 'seasonTicket' in claim
      ? !this.cards.has(claim.seasonTicket) && madeAt(claim.seasonTicket) >= this.readAt - BASKET_MS
      : !isForOther && !this.tickets.has(claim.ticket) && madeAt(claim.ticket) >= this.readAt;
    if (isNewer && signature === 'valid') return this.admitNewer('ticket' in claim ? claim.ticket : claim.seasonTicket, way, isVouchedFor);
    if ('seasonTicket' in claim) return this.admitCard(claim.seasonTicket, claim.generation, way, now);
    const { ticket, generation } = claim;
    if (isForOther) return { word: 'wrong_showtime', ticket };
    return this.admit(ticket, generation, way, now);
  }

  /** As at a node, a number admits a reprint, but not a transferred ticket: whoever passed it on knows it too. */
  judgeNumber(number: string, way: Schemas['Way'], now?: number): Found {
    const ticket = this.numbers.get(number);
    return ticket ? this.admit(ticket, this.tickets.get(ticket)?.transferred ? 0 : Infinity, way, now) : { word: 'not_listed' };
  }

  /** A card uses the admission of tonight's ticket, but has a generation of its own, which a reprint of the ticket leaves alone. */
  private admitCard(seasonTicket: string, generation: number, way: Schemas['Way'], now?: number): Found {
    const of = this.tickets.get(this.cards.get(seasonTicket) ?? '');
    if (!of?.card) return { word: 'card.no_ticket' };
    if (generation < of.card.generation) return { word: 'card.old', ticket: of.ticket, label: of.label };
    return this.admit(of.ticket, Infinity, way, now);
  }

  /** The list cannot know whether such a ticket has been refunded or used, so staff decide. */
  private admitNewer(ticket: string, way: Schemas['Way'], isVouchedFor: boolean): Found {
    const inside = this.unlisted.get(ticket);
    if (inside === undefined && !isVouchedFor) return { word: 'newer', ticket };
    if (inside === (way === 'in')) return { word: inside ? 'already_inside' : 'not_inside', ticket };
    this.passed(ticket, way);
    return { word: way === 'in' ? 'admitted' : 'left', ticket };
  }

  private admit(ticket: string, generation: number, way: Schemas['Way'], now?: number): Found {
    const of = this.tickets.get(ticket);
    if (!of) return { word: 'not_listed', ticket };
    const { label } = of;
    if (generation < of.generation) return { word: 'replaced', ticket, label };
    if (of.inside === (way === 'in')) return { word: way === 'in' ? 'already_inside' : 'not_inside', ticket, label };
    const slot = this.slots.get(of.showtime ?? '');
    const untimely = slot && now !== undefined && !of.came && outOfTime(slot, now);
    if (untimely) return { word: untimely, ticket, label };
    this.passed(ticket, way);
    return { word: way === 'in' ? 'admitted' : 'left', ticket, label };
  }

  private async byOldCode(text: string): Promise<string | undefined> {
    return this.hasOld ? this.old.get(await oldCodeHash(this.organization, text)) : undefined;
  }

  /** A browser that cannot check signatures believes a code as much as a number that was typed in: the list decides. */
  private async signatureOf(claim: Claim): Promise<'valid' | 'invalid' | 'unchecked'> {
    const key = this.keys.get(claim.key);
    if (!key) return 'invalid';
    let known: CryptoKey;
    try {
      known = await crypto.subtle.importKey('raw', key, 'Ed25519', false, ['verify']);
    } catch {
      return 'unchecked';
    }
    return (await crypto.subtle.verify('Ed25519', known, claim.signature, claim.signed)) ? 'valid' : 'invalid';
  }
}
