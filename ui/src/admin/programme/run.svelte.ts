//! A change of several dates, one after the other: what is refused for one does not stop the others, and what was refused can be asked
//! for again. It goes on while other pages are shown.
import { client, given, type Schemas } from '../../api/client';
import { type Problem, problemOf } from '../../api/problem';
import type { Refunding } from '../dates/changing';
import { type Patch, startAfter } from '../dates/patches';
import { copied } from '../dates/series';
import { every, type Listed } from '../programme';
import { later } from '../wall';
import type { Kind } from './changes';

/** What to do with each date: change it, or copy it to `days` later. */
export type Job = Edit | { kind: 'copy'; days: number };
/** `patch` is given the date as it is by then, and returns nothing if it needs no change. */
type Edit = { kind: Kind; patch: (date: Schemas['Showtime']) => Patch | undefined; refund?: Refunding | undefined };
/** How it went for a date. `met` is what somebody else made of it meanwhile: nothing was changed then. */
export type Row = { date: Listed; state: 'waits' | 'done' | 'refused'; problem?: Problem; met?: Schemas['Showtime'] };

class Run {
  rows: Row[] = $state.raw([]);
  job: Job | undefined = $state.raw();
  busy = $state(false);

  readonly over = $derived(this.rows.filter((row) => row.state !== 'waits').length);
  readonly refused = $derived(this.rows.filter((row) => row.state === 'refused'));

  start(dates: Listed[], job: Job): Promise<void> {
    this.job = job;
    this.rows = dates.map((date) => ({ date, state: 'waits' }));
    return this.goOn();
  }
  /** Tries those again that were refused, as they are by now. */
  again(): Promise<void> {
    this.rows = this.rows.map((row) => (row.state === 'refused' ? { date: { ...row.date, ...row.met }, state: 'waits' } : row));
    return this.goOn();
  }
  close(): void {
    if (!this.busy) this.rows = [];
  }

  private async goOn(): Promise<void> {
    this.busy = true;
    for (const [at, row] of this.rows.entries()) {
      if (row.state !== 'waits' || !this.job) continue;
      const now = await ('patch' in this.job ? one(row.date, this.job) : copy(row.date, this.job.days)).catch((error: unknown): Partial<Row> => ({ state: 'refused', problem: problemOf(error) }));
      this.rows = this.rows.with(at, { ...row, ...now });
    }
    this.busy = false;
  }
}
export const run = new Run();

/** Adds the copy as a draft, unless the event already plays there at that time: trying again makes no duplicates. */
async function copy({ id }: Listed, days: number): Promise<Partial<Row>> {
  // The list may be older than a change that was just made.
  const date = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime: id } } }));
  const from = startAfter(date, days);
  const existing = await every({ event: date.event, from, until: later(from, 1) });
  if (!existing.some((other) => other.venue === date.venue && other.state !== 'cancelled')) {
    const [series] = copied([date], days);
    await given(client.POST('/api/v1/events/{event}/showtimes/series', { params: { path: { event: date.event } }, body: series as Schemas['SeriesBody'] }));
  }
  return { state: 'done' };
}

/** Whoever changes a date at the same time may do so twice; then it is refused. */
const TRIES = 3;

async function one(date: Listed, job: Edit, tries = TRIES): Promise<Partial<Row>> {
  const path = { showtime: date.id };
  const asked = client.GET('/api/v1/showtimes/{showtime}', { params: { path } });
  const [now, version] = [await given(asked), (await asked).response.headers.get('etag') ?? ''];
  const body = job.patch(now);
  if (body) {
    if (now.starts_at !== date.starts_at || now.state !== date.state) return { state: 'refused', met: now };
    try {
      await given(client.PATCH('/api/v1/showtimes/{showtime}', { params: { path }, headers: { 'if-match': version }, body }));
    } catch (error) {
      if (problemOf(error).status === 412 && tries > 1) return one(date, job, tries - 1);
      throw error;
    }
  }
  if (job.refund) await given(client.POST('/api/v1/showtimes/{showtime}/refunds', { params: { path }, body: job.refund }));
  return { state: 'done' };
}
