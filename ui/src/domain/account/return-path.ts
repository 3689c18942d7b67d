// Where a visitor was when they asked for their link. It is kept on the device, because the link opens in a new tab.
import { device, store, stored } from '$lib/api/storage';

type WayBack = { path: string; askedAt: number };
const WAY_BACK = 'usher.way-back';
const LINK_LASTS_MS = 30 * 60_000;

export const keepWayBack = (path: string): void => store(WAY_BACK, { path, askedAt: Date.now() } satisfies WayBack);

export function takeWayBack(): string | undefined {
  const kept = stored<WayBack | undefined>(WAY_BACK, undefined);
  device.set(WAY_BACK);
  return kept && Date.now() - kept.askedAt < LINK_LASTS_MS ? kept.path : undefined;
}
