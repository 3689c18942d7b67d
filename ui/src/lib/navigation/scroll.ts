//! Back, Forward and a reload return to the same place on a page. The browser cannot do that itself, because the
//! content arrives after it has given up.
import { visit } from '$lib/api/storage';

const KEY = 'usher.scroll';
/** How long a page may take to grow to its former height. */
const PATIENCE_MS = 10_000;

let positions: Record<number, number> = {};
let target: number | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;

/** An address may hold a customer's name or an advert's tags, so only its hash is stored. */
const keyOf = (address: string) => [...address].reduce((hash, char) => (hash * 31 + char.charCodeAt(0)) | 0, 0);

const stop = () => (target = undefined);
const apply = () => {
  if (target !== undefined) scrollTo(0, target);
};

/** Notes the position on the page at `address`, which is being left. */
export function savePosition(address: string): void {
  positions[keyOf(address)] = target ?? scrollY;
  stop();
}

/** Returns to the noted position whenever the page grows, until the visitor does something. */
export function restorePosition(address: string): void {
  if (history.scrollRestoration !== 'manual') return;
  target = positions[keyOf(address)] ?? 0;
  requestAnimationFrame(apply);
  clearTimeout(timer);
  timer = setTimeout(stop, PATIENCE_MS);
}

/** Takes over from the browser. `address` is that of the page on show: a form that leaves to pay has its order's URL. */
export function keepPositions(address: () => string): void {
  history.scrollRestoration = 'manual';
  positions = JSON.parse(visit.get(KEY) ?? '{}') as typeof positions;
  new ResizeObserver(apply).observe(document.body);
  for (const input of ['wheel', 'pointerdown', 'keydown']) addEventListener(input, stop, { passive: true });
  addEventListener('pagehide', () => {
    savePosition(address());
    visit.set(KEY, JSON.stringify(positions));
  });
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (navigation?.type !== 'navigate' && positions[keyOf(address())]) restorePosition(address());
}
