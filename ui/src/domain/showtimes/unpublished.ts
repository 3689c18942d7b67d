//! What staff changed of an event that buyers do not see yet. This browser keeps it, so that it survives a reload and an expired session,
//! and shows it in the preview.
import type { Schemas } from '$lib/api/client';
import { device, store, stored, visit } from '$lib/api/storage';

/** What was changed: as it was, as it is here, and what somebody else changed meanwhile as well. */
export type Copy<Of = Partial<Schemas['EventBody']>> = { was: Of; mine: Of; both: string[] };

const NAME = 'usher.event.';
/** An event that is not made yet belongs to its window. */
const shelfOf = (event: string) => (event ? device : visit);

export const copyOf = (event: string): Copy | undefined => stored<Copy | undefined>(NAME + event, undefined, shelfOf(event));
/** Keeps it, or forgets it if there is nothing. */
export const keepCopy = (event: string, copy?: Copy): void => (copy ? store(NAME + event, copy, shelfOf(event)) : void shelfOf(event).set(NAME + event));
