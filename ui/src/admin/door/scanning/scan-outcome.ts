// What the door shows after a scan, the same whether a node or the list on the device has decided.
import type { Schemas } from '$lib/api/client';
import type { DoorList } from './door-list';
import type { Key as StaffKey } from 'texts:admin';

export type Outcome = {
  word: StaffKey;
  ok: boolean;
  ticket?: string;
  /** The name of the pass or the subscription. */
  pass?: string | null;
  seat?: string;
  attributes?: string[];
  type?: string;
  name?: string | null;
  memberships?: string[];
  /** When the ticket's entry slot starts. */
  slot?: string;
  /** The scan that staff may make instead, and the text of its button. */
  offer?: { label: StaffKey; scan: Schemas['ScanBody'] };
};

type Scanned = Pick<Schemas['Scanned'], 'verdict' | 'card' | 'ticket' | 'subscriber'>;

/** A node answers for a card as for that evening's ticket, which would not tell staff what to say to the subscriber. */
export function verdictOf({ verdict, card, ticket, subscriber }: Scanned): string {
  if (subscriber && verdict === 'void') return 'subscriber';
  if (!card) return verdict;
  if (verdict === 'replaced') return ticket ? 'card.passed_on' : 'card.old';
  if (verdict === 'void') return 'card.void';
  return verdict === 'wrong_showtime' ? 'card.no_ticket' : verdict;
}

export function outcomeOf(verdict: string, scan: Schemas['ScanBody'], known: ReturnType<DoorList['about']>): Outcome {
  const { ticket, generation, label: seat, ticket_type_name: type, name, attributes, memberships, startsAt } = known;
  const ok = verdict === 'admitted' || verdict === 'left';
  const slot = verdict === 'wrong_showtime' ? undefined : startsAt;
  const about = { ticket, pass: known.package_name, seat, attributes, type, name, memberships, slot };
  const outcome = { word: `verdict.${verdict}` as StaffKey, ok, ...about };
  const again = { ticket, generation, way: scan.way };
  if (verdict === 'newer') {
    const label = scan.way === 'out' ? 'door.let.out' : 'door.let.anyway';
    return { ...outcome, offer: { label, scan: { code: scan.code, way: scan.way } } };
  }
  if (verdict === 'too_early' || verdict === 'too_late') {
    return { ...outcome, offer: { label: 'door.let.anyway', scan: { ...again, slots: 'day' } } };
  }
  // An old code is the previous holder's copy, but the number is on the new holder's ticket too.
  if (verdict === 'replaced' && scan.ticket && known.transferred && name) {
    const label = scan.way === 'out' ? 'door.let.out' : 'door.let.checked';
    return { ...outcome, word: 'verdict.transferred', offer: { label, scan: again } };
  }
  return outcome;
}
