//! A door whose network fails: it goes on by the list that it read before, keeps each scan with its time, and brings them in
//! when a node answers again. List and scans outlast the page (see `kept-door` and `late-scans`).
import { client, drawn, given, type Schemas } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { type Problem, problemOf } from '$lib/api/problem';
import { store, stored } from '$lib/api/storage';
import { DoorList, type Found, type Passage } from './door-list';
import { slotsAtDoor } from './entry-slots';
import { keepDoor, type KeptDoor, keptDoor, namesEnd, passedAt, withoutNames } from '$domain/offline/kept-door';
import { addLate, bringIn, type Conflict, conflictsAt, dropLateEntry, forgetConflicts, type Late, waitingAt } from './late-scans';
import type { Shown } from '$admin/shared/showtimes/programme';
import { undoAdmission } from './undo-admission';
import { ticketNumberOf } from './ticket-number';

/** How old the list may be that a door would go on by. */
const LIST_EVERY_MS = 60_000;

/** Who went in or out here, and when: a list that was read before does not know of it. */
type Passed = { ticket: string; way: Passage; at: number };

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
  /** The performance is over, so the list has no names. */
  isOver = $state(false);
  private kept: KeptDoor | undefined = $state.raw();
  /** The list is not reactive, so this counts its changes. */
  private changes = $state(0);
  private isDue = false;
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

  /** With timed entry, when the first slot of this door starts. */
  get opensAt(): string | undefined {
    return this.kept?.slots?.[0]?.starts_at;
  }

  /** With timed entry, the slot that somebody who comes now would be sold. */
  get currentSlot(): string | undefined {
    return this.kept?.slots?.findLast(({ starts_at }) => Date.parse(starts_at) <= cluster.now())?.id;
  }

  get tickets(): Schemas['DoorTicket'][] {
    return this.kept?.tickets ?? [];
  }

  about(ticket: string): ReturnType<DoorList['about']> {
    void this.changes;
    return this.list.about(ticket);
  }

  /** Reads the list at the next chance, so that a search finds what was sold a moment ago. */
  renew(): void {
    this.isDue = true;
  }

  /** Takes up what this device kept of the door; answers which showtime it is, if it kept anything. */
  async recall(): Promise<Shown | undefined> {
    const kept = await keptDoor(this.showtime).catch(() => undefined);
    if (kept && !this.ready) this.learn(kept);
    return kept?.shown;
  }

  /** To be called now and then with whether a node answered: reads the list anew, and brings in what waits. */
  async heard(shown: Shown, answered: boolean): Promise<void> {
    this.away = !answered;
    if (this.kept && !this.isOver && namesEnd(this.kept) <= cluster.now()) this.learn(this.kept);
    if (!answered) return;
    try {
      await bringIn(this.showtime);
    } catch (error) {
      // They wait for the next time; a refusal of all of them is told by the page, for it refuses what it asks as well.
      this.away = isAway(problemOf(error));
    }
    this.look();
    const age = Date.now() - (this.at ?? 0);
    if (this.away || (!this.isDue && age >= 0 && age < LIST_EVERY_MS)) return;
    this.isDue = false;
    const isTimed = shown.showtime.timed_entry;
    const [at, clusterAt] = [Date.now(), cluster.now()];
    const tickets: Schemas['DoorTicket'][] = [];
    let cursor: string | undefined;
    do {
      const path = { showtime: this.showtime };
      const page = (await given(client.GET('/api/v1/showtimes/{showtime}/door-list', { params: { path, query: { names: true, ...(isTimed ? { slots: 'day' } : {}), ...(cursor ? { cursor } : {}) } } }))) as Schemas['DoorList'];
      tickets.push(...page.tickets);
      cursor = page.next_cursor ?? undefined;
    } while (cursor);
    const { keys } = await given(client.GET('/api/v1/organizations/{organization}/ticket-keys', { params: { path: { organization: shown.event.organization } } }));
    const slots = isTimed ? (await slotsAtDoor(shown.showtime)).map(({ id, starts_at, ends_at, on_sale_until }) => ({ id, starts_at, ends_at, on_sale_until })) : [];
    await keepDoor(this.learn({ shown, tickets, keys, slots, at, clusterAt }));
    store(this.name, this.since(at));
  }

  /** A node let somebody through. */
  passed(ticket: string, way: Passage): void {
    this.list.passed(ticket, way);
    this.changes += 1;
    store(this.name, [...this.since(0), { ticket, way, at: Date.now() }]);
  }

  /** Only an admission that is still waiting on this device can be undone without a network. */
  async undo(ticket: string, headers: Record<string, string>): Promise<void> {
    if (!(await dropLateEntry(this.showtime, ticket))) await undoAdmission(ticket, headers);
    this.passed(ticket, 'undone');
    this.look();
  }

  /** Decides by the list, and keeps the scan if somebody goes through. */
  async scan(text: string, scan: Schemas['ScanBody'], way: Schemas['Way'], isVouchedFor: boolean): Promise<Found> {
    const now = scan.slots === 'current' ? cluster.now() : undefined;
    const found = scan.ticket && ticketNumberOf(scan.ticket) ? this.list.judgeNumber(scan.ticket, way, now) : await this.list.judge(text, way, now, isVouchedFor);
    if (found.ticket && (found.word === 'admitted' || found.word === 'left')) {
      addLate(this.showtime, { id: drawn(), at: new Date().toISOString(), scan: scan.slots ? { ...scan, slots: 'day' } : scan, ticket: found.ticket, ...(found.label ? { label: found.label } : {}) });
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

  private learn(door: KeptDoor): KeptDoor {
    this.isOver = namesEnd(door) <= cluster.now();
    this.kept = this.isOver ? withoutNames(door) : door;
    const { shown, tickets, keys, slots, at, clusterAt } = this.kept;
    this.list.learn(tickets, keys, shown.event.organization, slots, clusterAt);
    this.hasOld = this.list.hasOld;
    for (const one of this.since(at)) this.list.passed(one.ticket, one.way);
    this.at = at;
    this.changes += 1;
    return this.kept;
  }

  private look(): void {
    this.waiting = waitingAt(this.showtime);
    this.conflicts = conflictsAt(this.showtime);
  }
}
