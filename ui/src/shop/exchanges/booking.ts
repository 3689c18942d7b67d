import type { Schemas } from '$lib/api/client';
import type { Draft } from './draft.svelte';

/** What each step of an exchange knows about the tickets that are given up. */
export type Booking = {
  order: Schemas['Order'];
  showtime: Schemas['Showtime'];
  event: Schemas['Event'];
  tickets: Schemas['Ticket'][];
  /** How many of them are for wheelchair spaces. */
  spaces: number;
  options: Record<string, Schemas['TicketOptions']>;
  terms: Schemas['ExchangeOption'];
  /** How often the order may be exchanged in all. Infinite during a choice, whose exchanges do not count, and for
   * season tickets, which count their own. */
  exchangesMax: number;
  /** Whether this uses up a season ticket's exchanges. */
  isLastOfSeason: boolean;
  /** The other performances that these season tickets already have. */
  seasonDates: Set<string>;
  draft: Draft;
  /** Leads back to the order, at this URL. */
  finish: (order: Schemas['Order'], link: string) => void;
};

/** The steps share a path, so the frame does not take them for new pages. */
export function announce(heading: HTMLElement): void {
  scrollTo(0, 0);
  heading.focus({ preventScroll: true });
}
