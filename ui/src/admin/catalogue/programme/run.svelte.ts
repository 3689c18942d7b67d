//! Copies dates one after the other: what is refused for one does not stop the others, and what was refused
//! can be asked for again. It goes on while other pages are shown.
import { client, given } from '$lib/api/client';
import { type Problem, problemOf } from '$lib/api/problem';
import { BlockCopies, sendSeries } from '$admin/catalogue/showtimes/create-series';
import { startAfter } from '$admin/catalogue/showtimes/patches';
import { copied } from '$admin/catalogue/showtimes/series';
import { every, type Listed } from '$admin/shared/showtimes/programme';
import { later } from '$admin/kit/time/wall';

/** How it went for a date. */
export type Row = { date: Listed; state: 'waits' | 'done' | 'refused'; problem?: Problem };

class Run {
  rows: Row[] = $state.raw([]);
  private days = 0;
  busy = $state(false);

  readonly over = $derived(this.rows.filter((row) => row.state !== 'waits').length);
  readonly refused = $derived(this.rows.filter((row) => row.state === 'refused'));

  start(dates: Listed[], days: number): Promise<void> {
    this.days = days;
    this.rows = dates.map((date) => ({ date, state: 'waits' }));
    return this.goOn();
  }
  /** Tries those again that were refused, as they are by now. */
  again(): Promise<void> {
    this.rows = this.rows.map((row) => (row.state === 'refused' ? { date: row.date, state: 'waits' } : row));
    return this.goOn();
  }
  close(): void {
    if (!this.busy) this.rows = [];
  }

  private async goOn(): Promise<void> {
    this.busy = true;
    for (const [at, row] of this.rows.entries()) {
      if (row.state !== 'waits') continue;
      const now = await copy(row.date, this.days).catch((error: unknown): Partial<Row> => ({ state: 'refused', problem: problemOf(error) }));
      this.rows = this.rows.with(at, { ...row, ...now });
    }
    this.busy = false;
  }
}
export const run = new Run();

/** The blocks that each date's copy still lacks after a failure. */
const unfinished: Record<string, BlockCopies> = {};

/** Adds the copy as a draft, unless the event already plays there at that time: trying again makes no duplicates. */
async function copy({ id }: Listed, days: number): Promise<Partial<Row>> {
  // The list may be older than a change that was just made.
  const date = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime: id } } }));
  const from = startAfter(date, days);
  const existing = await every({ event: date.event, from, until: later(from, 1) });
  const blocks = (unfinished[`${id} ${days}`] ??= new BlockCopies());
  if (!existing.some((other) => other.venue === date.venue && other.state !== 'cancelled')) {
    for (const series of copied([date], days)) {
      for await (const part of sendSeries(date.event, series, false)) for (const one of part) blocks.add(id, one);
    }
  }
  await blocks.send();
  return { state: 'done' };
}
