//! A door whose network fails: it goes on by the list that it read before, keeps each scan with its time, and brings them in
//! when a node answers again. List and scans outlast the page (see `kept-door` and `late-scans`).
import { client, drawn, given, type Schemas } from '../api/client';
import { type Problem, problemOf } from '../api/problem';
import { store, stored } from '../api/storage';
import { DoorList, type Found } from './door-list';
import { keepDoor, type KeptDoor, keptDoor, passedAt } from './kept-door';
import { addLate, bringIn, type Conflict, conflictsAt, forgetConflicts, type Late, waitingAt } from './late-scans';
import type { Shown } from './programme';
import { ticketNumberOf } from './ticket-number';

/** How old the list may be that a door would go on by. */
const LIST_EVERY_MS = 60_000;

/** Who went in or out here, and when: a list that was read before does not know of it. */
type Passed = { ticket: string; way: Schemas['Way']; at: number };

/** No node could be asked, or those that answer are too few to decide. */
export const isAway = (of: Problem): boolean => of.status === 0 || of.status >= 502;

export class OfflineDoor {
  /** No node answers. */
  away = $state(false);
  /** Of when the list is that there is to go on by; none if there is none. In ms, by this device's clock. */
  at: number | undefined = $state();
  /** Whether people come with tickets from another ticket system. */
  hasOld = $state(false);
  waiting: Late[] = $state.raw([]);
  /** Who was let through and should not have been, as was found when the scans were brought in. */
  conflicts: Conflict[] = $state.raw([]);
  private readonly list: DoorList;
  private readonly name: string;

  constructor(private readonly showtime: string) {
    this.list = new DoorList(showtime);
    this.name = passedAt(showtime);
    this.look();
  }

  /** Whether there is a list to go on by. */
  get ready(): boolean {
    return this.at !== undefined;
  }

  /** Takes up what this device kept of the door; answers which showtime it is, if it kept anything. */
  async recall(): Promise<Shown | undefined> {
    const kept = await keptDoor(this.showtime).catch(() => undefined);
    if (kept && !this.ready) this.learn(kept, kept.at);
    return kept?.shown;
  }

  /** To be called now and then with whether a node answered: reads the list anew, and brings in what waits. */
  async heard(shown: Shown, answered: boolean): Promise<void> {
    this.away = !answered;
    if (!answered) return;
    try {
      await bringIn(this.showtime);
    } catch (error) {
      // They wait for the next time; a refusal of all of them is told by the page, for it refuses what it asks as well.
      this.away = isAway(problemOf(error));
    }
    this.look();
    const age = Date.now() - (this.at ?? 0);
    if (this.away || (age >= 0 && age < LIST_EVERY_MS)) return;
    const at = Date.now();
    const tickets: Schemas['DoorTicket'][] = [];
    let cursor: string | undefined;
    do {
      const path = { showtime: this.showtime };
      const page = (await given(client.GET('/api/v1/showtimes/{showtime}/door-list', { params: { path, query: cursor ? { cursor } : {} } }))) as Schemas['DoorList'];
      tickets.push(...page.tickets);
      cursor = page.next_cursor ?? undefined;
    } while (cursor);
    const { keys } = await given(client.GET('/api/v1/organizations/{organization}/ticket-keys', { params: { path: { organization: shown.event.organization } } }));
    this.learn({ shown, tickets, keys }, at);
    await keepDoor({ shown, tickets, keys, at });
    store(this.name, this.since(at));
  }

  /** A node let somebody through. */
  passed(ticket: string, way: Schemas['Way']): void {
    this.list.passed(ticket, way);
    store(this.name, [...this.since(0), { ticket, way, at: Date.now() }]);
  }

  /** Decides by the list, and keeps the scan if somebody goes through. */
  async scan(text: string, scan: Schemas['ScanBody'], way: Schemas['Way']): Promise<Found> {
    const found = scan.ticket && ticketNumberOf(scan.ticket) ? this.list.judgeNumber(scan.ticket, way) : await this.list.judge(text, way);
    if (found.ticket && (found.word === 'admitted' || found.word === 'left')) {
      addLate(this.showtime, { id: drawn(), at: new Date().toISOString(), scan, ticket: found.ticket, ...(found.label ? { label: found.label } : {}) });
      this.passed(found.ticket, way);
      this.look();
    }
    return found;
  }

  /** Staff know who was let through and should not have been. */
  seen(): void {
    forgetConflicts(this.showtime);
    this.look();
  }

  private since = (at: number): Passed[] => stored<Passed[]>(this.name, []).filter((one) => one.at >= at);

  private learn({ shown, tickets, keys }: Omit<KeptDoor, 'at'>, at: number): void {
    this.list.learn(tickets, keys, shown.event.organization);
    this.hasOld = this.list.hasOld;
    for (const one of this.since(at)) this.list.passed(one.ticket, one.way);
    this.at = at;
  }

  private look(): void {
    this.waiting = waitingAt(this.showtime);
    this.conflicts = conflictsAt(this.showtime);
  }
}
