//! Puts pages aside for the service worker: an order with its tickets' codes, and the door's. Nothing else of the visitor's is
//! ever kept.
import { jsonResponse } from '$lib/api/fetch-fallbacks';
import { ticketPath } from '$lib/api/pictures';
import { shelfOfAnswers } from '$lib/api/storage';

const CACHE = 'usher-orders-1';
/** Marks a kept answer: good if nobody has better. */
const KEPT = 'x-kept';

/** Where things lie that are put aside; none where the browser keeps nothing. */
export const shelf = (): Promise<Cache | undefined> => shelfOfAnswers(CACHE);

/** Safari, like every browser on an iPhone, deletes what a site has stored after a week without a visit. */
export const forgetsSites = (): boolean => navigator.vendor.startsWith('Apple');

async function put(cache: Cache, name: string, response: Response): Promise<void> {
  if (!response.ok) return;
  const headers = new Headers(response.headers);
  if (name.startsWith('/api/')) headers.set(KEPT, new Date().toISOString());
  headers.delete('content-encoding');
  await cache.put(name, new Response(await response.blob(), { headers }));
}

const loaded = new Set<string>();
const note = (entries: PerformanceEntryList) => entries.forEach((entry) => loaded.add(entry.name));
/** Notes what is loaded from now on: a browser's own list ends at 250, which a page that asks again and again soon fills. */
export function noteFiles(): void {
  new PerformanceObserver((list) => note(list.getEntries())).observe({ type: 'resource', buffered: true });
}

/** Keeps this page under a name, with all that it loaded and `files` of this node. */
export async function keepPage(cache: Cache, name: string, files: string[]): Promise<void> {
  const page = await fetch(location.pathname);
  note(performance.getEntriesByType('resource'));
  const all = [...loaded].map((entry) => new URL(entry));
  const ours = all.filter((url) => url.origin === location.origin && /^\/(assets\/|theme\.js|favicon\.svg)/.test(url.pathname)).map((url) => url.pathname);
  // During an upgrade another node may answer with a page of other pieces, which are not here.
  const program = /<script type="module"[^>]* src="([^"]+)"/.exec(await page.clone().text())?.[1];
  if (program && !ours.includes(program)) return;
  for (const path of new Set([...ours, ...files])) {
    if (!(await cache.match(path))) await put(cache, path, await fetch(path));
  }
  await put(cache, name, page);
}

let writing: Promise<unknown> = Promise.resolve();
/** Waits for the answers that are being stored, which would otherwise outlast being dropped. */
export const whenWritten = (): Promise<unknown> => writing;

async function putAnswers(answers: Map<string, unknown>, codes: Map<string, string>): Promise<Cache | undefined> {
  const cache = await shelf();
  if (!cache) return undefined;
  for (const [name, answer] of answers) await put(cache, name, jsonResponse(answer));
  for (const [name, svg] of codes) await put(cache, `${name}?svg`, new Response(svg, { headers: { 'content-type': 'image/svg+xml' } }));
  return cache;
}

/** Keeps JSON answers and codes under their addresses, `files` of this node, and this page with all that it loaded. */
export async function keepOffline(answers: Map<string, unknown>, codes: Map<string, string>, files: string[]): Promise<void> {
  const written = putAnswers(answers, codes);
  writing = Promise.allSettled([writing, written]);
  try {
    const cache = await written;
    if (!cache) return;
    await keepPage(cache, '/kept/page', files);
    const page = await cache.match('/kept/page');
    if (page) await cache.put('/find', page);
  } catch {
    // No room: it works with a network then.
  }
}

/** Drops a ticket that is somebody else's by now. */
export async function dropTicket(ticket: string): Promise<void> {
  const cache = await shelf();
  for (const kind of ['', '?svg']) await cache?.delete(ticketPath(ticket) + kind);
}
