// A hold lasts while the clerk works on it: it is extended near its end, if the page has been touched.
import { on } from 'svelte/events';
import { client, given, type Schemas } from '$lib/api/client';

const USUAL_HOLD_SECONDS = 300;
const EXTENDING_MS = 10_000;

/** Returns the function that stops listening. */
export function onActivity(listener: () => void): () => void {
  const stops = ['keydown', 'pointerdown', 'input'].map((type) => on(window, type, listener, { capture: true }));
  return () => {
    for (const stop of stops) stop();
  };
}

/** Whether a hold is in the last fifth of its time, or has too little left for a slow request. */
export const isNearEnd = (leftMs: number, holdSeconds: number | null | undefined): boolean =>
  leftMs < Math.max(((holdSeconds ?? USUAL_HOLD_SECONDS) * 1_000) / 5, EXTENDING_MS);

export async function extendHold(hold: Pick<Schemas['Hold'], 'id' | 'expires_at'>): Promise<void> {
  const params = { path: { hold: hold.id } };
  // A page would take a new object for other seats, and move the focus while the clerk is typing.
  hold.expires_at = (await given(client.POST('/api/v1/holds/{hold}/extend', { params }))).expires_at;
}
