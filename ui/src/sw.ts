//! The service worker: an order that was opened once opens without a network, at the door of a house with thick walls, and so does
//! the page that its tickets are scanned with; other pages say that the box office does not answer, and try again. It only hands
//! out what those two put aside (see `pages/keep-offline`) and that one page: files named by their content at once, all else only
//! when the network does not answer. It shows notifications, and opens the page that one is about.
/// <reference lib="webworker" />
const worker = self as unknown as ServiceWorkerGlobalScope;
const CACHE = 'usher-orders-1';
/** Of the page that is kept: another one makes another worker, which keeps that. */
declare const CLOSED_VERSION: string;
/** What is shown when nobody answers. */
const CLOSED = `/closed.html?${CLOSED_VERSION}`;
/** A network that takes longer is none, if there is something kept. */
const PATIENCE_MS = 5_000;
/** A machine without power refuses nothing. Who has seen no page for so much longer is told, and led to another node. */
const SILENCE_MS = 10_000;

/** The name under which an address is kept; none if it never is. */
function nameOf(request: Request): string | undefined {
  const url = new URL(request.url);
  if (request.method !== 'GET' || url.origin !== worker.location.origin) return undefined;
  // The manual and the API reference are no part of the box office, and never get its page for outages.
  if (/^\/(manual|docs)(\/|$)/.test(url.pathname)) return undefined;
  if (request.mode === 'navigate') return /^\/[ot]\//.test(url.pathname) ? '/kept/page' : /^\/admin\/door(\/|$)/.test(url.pathname) ? '/kept/door' : url.pathname;
  if (/^\/(assets\/|images\/|theme\.js|favicon\.svg)/.test(url.pathname)) return url.pathname;
  if (url.pathname === '/api/v1/season-tickets' && url.searchParams.has('order')) return url.pathname + url.search;
  if (/^\/api\/v1\/(orders|tickets|season-tickets|showtimes|events|venues|organizations)\/[^/]+$/.test(url.pathname)) {
    return url.pathname + (request.headers.get('accept')?.includes('svg') ? '?svg' : '');
  }
  return undefined;
}

/** The answer, unless it takes longer. A request to navigate cannot be made anew with a signal, so the clock runs beside it. */
function within(ms: number, asked: Promise<Response>): Promise<Response> {
  return Promise.race([asked, new Promise<never>((_, fail) => setTimeout(() => fail(new Error('late')), ms))]);
}

/** As in `api/client.ts`, which a classic worker cannot import: closes the connections to a machine that has lost power. */
function closeSilentConnections(): Promise<unknown> {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), 1_000);
  return Promise.allSettled([...Array(6)].map(() => fetch('/healthz', { cache: 'no-store', signal: controller.signal })));
}

async function answer(request: Request, name: string): Promise<Response> {
  if (name.startsWith('/assets/')) {
    // It never changes. A network that swallows requests would have each piece of a page waited for in turn.
    const file = await caches.match(name, { cacheName: CACHE }).catch(() => undefined);
    if (file) return file;
  }
  let asked = fetch(request);
  try {
    return await within(PATIENCE_MS, asked);
  } catch (error) {
    const closing = (error as Error).message === 'late' ? closeSilentConnections() : undefined;
    // A browser that keeps nothing has nothing better than the network.
    const cache = await caches.open(CACHE).catch(() => undefined);
    const kept = await cache?.match(name);
    if (kept) return kept;
    // Past the browser's cache, which would make it wait for the first request.
    if (closing) asked = Promise.any([asked, closing.then(() => fetch(request, { cache: 'no-store' }))]);
    // There is nothing better than the network: a slow one is waited for.
    if (request.mode !== 'navigate') return asked;
    return within(SILENCE_MS, asked).catch(async (error: unknown) => {
      const closed = await cache?.match(CLOSED);
      if (closed) return closed;
      throw error;
    });
  }
}

/** Without the node's policy, which lets no page have its looks within. */
async function keepClosed(): Promise<void> {
  const page = await fetch(CLOSED);
  const headers = { 'content-type': 'text/html; charset=utf-8' };
  if (page.ok) await (await caches.open(CACHE)).put(CLOSED, new Response(await page.text(), { headers }));
}
worker.addEventListener('install', (event) => {
  void worker.skipWaiting();
  event.waitUntil(keepClosed());
});
worker.addEventListener('activate', (event) => event.waitUntil(worker.clients.claim()));
/** What the cluster says in a notification (`api/src/push/`). */
type Said = { title: string; body: string; page: string; tag: string; lang: string };
worker.addEventListener('push', (event) => {
  const { title, body, page, tag, lang } = event.data?.json() as Said;
  // The same one twice is one.
  event.waitUntil(worker.registration.showNotification(title, { body, tag, lang, data: page }));
});
worker.addEventListener('notificationclick', (event) => {
  event.notification.close();
  const page = new URL(String(event.notification.data), worker.location.origin);
  if (page.origin === worker.location.origin) event.waitUntil(show(page));
});
/** In the window that has it already, if there is one. */
async function show(page: URL): Promise<void> {
  const windows = await worker.clients.matchAll({ type: 'window' });
  const open = windows.find((one) => new URL(one.url).pathname === page.pathname);
  await (open ? open.focus() : worker.clients.openWindow(page.href));
}
worker.addEventListener('fetch', (event) => {
  const name = nameOf(event.request);
  if (name) event.respondWith(answer(event.request, name));
});
