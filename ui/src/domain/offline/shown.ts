import type { Schemas } from '$lib/api/client';

/** A showtime as a door shows it. */
export type Shown = { showtime: Schemas['Showtime']; event: Schemas['Event']; zone: string };
