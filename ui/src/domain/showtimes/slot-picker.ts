// Which day's time slots a customer is looking at: on the event's page, in an exchange and in the widget.
import { cluster } from '$lib/api/clock';
import { type Problem, problemOf } from '$lib/api/problem';
import { date, dayKey } from '$lib/i18n/format';
import { daysLater } from './evenings';
import { endsLate, nightAfter } from './night-slots';
import { zone } from './sale';
import { type Days, readDays, readEarlyHours, readFirstDay, sells, type Slot, WEEK } from './slots';

export type Picked = {
  day: string;
  /** Undefined while they load. */
  slots: Slot[] | undefined;
  /** The slots after midnight that continue the day's evening. */
  night: Slot[];
  /** Up to a week of days that have slots, and the first such day after them. */
  days: string[];
  next?: string;
  /** The first day that has slots. Empty until it is known. */
  firstDay: string;
  /** Whether more days may still be added. */
  isListing: boolean;
  problem?: Problem;
};

/** The two lines of a day's button. */
export const dayLines = (day: string): string[] => [
  date(day, 'UTC', { weekday: 'short' }),
  date(day, 'UTC', { day: 'numeric', month: 'short' }),
];

export const hasEarlier = ({ firstDay, days, day }: Picked): boolean => !!firstDay && firstDay < (days[0] ?? day);

/** Only the chosen day needs its slots. The other days' buttons follow, from one slot each. */
export class SlotPicker {
  state: Picked;
  private readonly slots = new Map<string, Slot[]>();
  /** For a day, the first one from then on that has slots. */
  private readonly following = new Map<string, string | undefined>();
  private readonly weekStarts = new Set<string>();
  private listings = 0;

  constructor(
    private readonly event: string,
    loaded: Days,
    private readonly changed: (state: Picked) => void,
  ) {
    this.learn(loaded);
    const { from, days } = loaded;
    const slot = days[0]?.[1][0];
    const today = dayKey(new Date(cluster.now()).toISOString(), slot ? zone(slot) : 'UTC');
    const open = days.find(([, slots]) => slots.some((one) => sells(one, cluster.now())));
    const day = from > today ? from : ((from === today ? undefined : open) ?? days[0])?.[0] || today;
    this.state = { day, slots: this.slots.get(day) ?? [], night: [], days: [], firstDay: '', isListing: true };
    this.addNight(day).catch((error: unknown) => this.set({ problem: problemOf(error) }));
    // A day of this week is shown among the same days as when it was chosen.
    void this.list(day < daysLater(today, WEEK) ? '' : day);
  }

  private set(change: Partial<Picked>): void {
    this.changed((this.state = { ...this.state, ...change }));
  }

  private learn({ from, days, next }: Days): void {
    let after = from;
    for (const [day, slots] of days) {
      this.slots.set(day, slots);
      this.following.set(after, day).set(day, day);
      after = daysLater(day, 1);
    }
    this.following.set(after, next);
  }

  private async addNight(day: string): Promise<void> {
    const [evening, after] = [this.slots.get(day) ?? [], daysLater(day, 1)];
    if (!endsLate(evening)) return;
    const next = await (this.slots.get(after) ?? readEarlyHours(this.event, after));
    if (day === this.state.day) this.set({ night: nightAfter(evening, next) });
  }

  private async firstFrom(day: string): Promise<string | undefined> {
    if (!this.following.has(day)) this.following.set(day, await readFirstDay(this.event, day));
    return this.following.get(day);
  }

  private async list(start: string): Promise<void> {
    const turn = ++this.listings;
    const days: string[] = [];
    try {
      let next = await this.firstFrom(start);
      while (next && days.length < WEEK && turn === this.listings) {
        days.push(next);
        this.set({ days: [...days], next: undefined, isListing: true });
        next = await this.firstFrom(daysLater(next, 1));
      }
      const firstDay = (await this.firstFrom('')) ?? '';
      if (turn === this.listings) this.set({ days, next, firstDay, isListing: false });
    } catch (error) {
      if (turn === this.listings) this.set({ isListing: false, problem: problemOf(error) });
    }
  }

  /** Days before the first are ignored, because a date field passes through them while somebody types. */
  async choose(day: string): Promise<void> {
    const { days, firstDay, problem } = this.state;
    if (day < (firstDay || '2000')) return;
    if (days[0]) this.weekStarts.add(days[0]);
    this.set({ day, slots: this.slots.get(day), night: [], problem: undefined });
    try {
      if (!this.slots.has(day)) this.learn(await readDays(this.event, day));
      if (day !== this.state.day) return;
      this.set({ slots: this.slots.get(day) ?? [] });
      await this.addNight(day);
      if (day !== this.state.day) return;
      if (!days.includes(day)) await this.list(day);
      else if (problem) await this.list(days[0] ?? day);
    } catch (error) {
      if (day === this.state.day) this.set({ problem: problemOf(error) });
    }
  }

  /** Goes to the nearest earlier week that has been shown, or else about a week back. */
  async showEarlier(): Promise<void> {
    const { days, day, firstDay } = this.state;
    const start = days[0] ?? day;
    const shown = [...this.weekStarts].filter((one) => one < start).sort();
    const found = shown.pop() ?? (await this.firstFrom(daysLater(start, -WEEK)).catch(() => undefined));
    await this.choose(found && found < start ? found : firstDay);
  }
}
