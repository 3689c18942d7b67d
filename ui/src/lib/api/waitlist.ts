//! A showtime's waitlist: what the cluster says of it, and a place on it.
import type { Schemas } from './client';
import { bearer } from './kept';

/** What somebody on a waitlist wants. Names of sections are the plan's; `highest_price` is of each ticket, in minor units. */
export type Wishes = Schemas['WaitlistWishes'];
export type Entry = Schemas['WaitlistEntry'];

/** The path and the key to a place on a waitlist. */
export const ofEntry = (entry: string, token: string) => ({ params: { path: { entry } }, headers: bearer(token) });

/** Whether one can join, whether nothing can be bought, and how many wait. */
export const waitingFor = (showtime: Schemas['Showtime']) => showtime.waitlist;
