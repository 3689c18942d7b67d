//! Asks the cluster: the first answers from the page itself, all others from a node, and from another one if that does not
//! answer. A request that changes something carries one key through all its repeats, so that it happens once.
import createClient from 'openapi-fetch';
import { Refused, read } from './problem';
import type { components, paths } from './types';
import { cluster } from './clock';
import { deadline, jsonResponse } from './fetch-fallbacks';

export type Schemas = components['schemas'];

/** What the node says of itself in the page's head. */
export const meta = (name: string): string[] => (document.querySelector<HTMLMetaElement>(`meta[name="usher-${name}"]`)?.content ?? '').split(' ').filter(Boolean);

/** Addresses of the nodes, this page's own first. */
export const nodes: string[] = [location.origin, ...meta('nodes').filter((url) => url !== location.origin)];
/** What the payment provider is called; none if nothing can be paid here. */
export const paymentMethod: string | undefined = meta('payment')[0];

/** How long a node may take before another is asked. */
const PATIENCE_MS = 8_000;
/** The same for a picture or a large file, which the node has to work on, and for trying Stripe, a mail server or a bucket. */
const LONG_MS = 60_000;
/** Reports and exports may read years of orders, and asking again would only start that anew. It includes the download. */
const REPORT_MS = 15 * 60_000;
const REPORTS = /^\/api\/v1\/(reports|ledger|sales|months\/[^?]+|customer-(export|counts|duplicates)|[^?]+\.csv)(\?|$)/;
/** The export of everything may be gigabytes on a slow line. It shows its progress and can be cancelled. */
const EXPORT_MS = 24 * 3_600_000;
const EXPORT = /^\/api\/v1\/organizations\/\w+\/export$/;
/** Without a name to search for, a filter may read every customer. */
const CUSTOMER_SCAN = /^\/api\/v1\/customers\?(?!(.*&)?q=)/;
const LARGE_BYTES = 64 * 1024;
/** The slowest upload that a node accepts, in bytes a second. */
const UPLOAD_RATE_MIN = 16 * 1024;
/** Rounds through all nodes while no leader is elected, and the pause between them: an election takes about a second. */
const ROUNDS = 5;
const PAUSE_MS = 700;
/** Nobody is kept waiting longer: a cluster without a majority takes 5 s to say so, each time. */
const GIVE_UP_MS = 12_000;

const boot = new Map<string, unknown>();
try {
  for (const [address, answer] of Object.entries(JSON.parse(document.getElementById('boot')?.textContent || '{}') as object)) boot.set(address, answer);
} catch {
  // A page without answers asks for them.
}
/** Whose page the node answered with, if it is an organization's and how that looks came along. */
export const ownerAtFirst: string | undefined = [...boot.keys()].map((path) => path.split('/organizations/')[1]).find((id) => id);

/** The node that answered last. */
let current = 0;
/** The highest log index seen: a later answer, by whichever node, is never older. */
let seen = 0;
/** The index of the last write, until the page's own node has it: a follower answers a write before it has applied it. */
let written = 0;

const pause = (ms: number) => new Promise((done) => setTimeout(done, ms));

async function attempt(node: string, path: string, request: Request, body: ArrayBuffer | undefined): Promise<Response> {
  const headers = new Headers(request.headers);
  // Not always at its own node: a request with this header cannot use what the head of the page has preloaded.
  const least = request.method === 'GET' && (node === location.origin ? written : seen);
  if (least) headers.set('x-min-log-index', String(least));
  const size = body?.byteLength ?? 0;
  const isLong = size > LARGE_BYTES || CUSTOMER_SCAN.test(path) || headers.get('content-type')?.startsWith('image/') || /\/test(-payment)?$|subscriber-imports$|cluster\/\w+\/settings$/.test(path);
  const signal = deadline((EXPORT.test(path) ? EXPORT_MS : REPORTS.test(path) ? REPORT_MS : isLong ? LONG_MS : PATIENCE_MS) + Math.floor(size / UPLOAD_RATE_MIN) * 1_000, request.signal);
  try {
    return await globalThis.fetch(node + path, { method: request.method, headers, body, signal, credentials: 'same-origin' });
  } catch (error) {
    // Browsers disagree on the name of the error, so only the signals tell whether the time ran out.
    if (!nodes[1] && signal.aborted && !request.signal.aborted) await closeSilentConnections();
    throw error;
  }
}

/**
 * A browser keeps up to six connections to a name, and does not notice that their machine has lost power. Using them all
 * and giving up closes them, so that the next request opens a new one, to an address that answers.
 */
const closeSilentConnections = () =>
  Promise.allSettled([...Array(6)].map(() => fetch('/healthz', { cache: 'no-store', signal: deadline(1_000) })));

/** What another node, or the same in a moment, may answer better. */
const again = (response: Response): boolean => response.status === 503 || response.status === 504 || response.status === 502;

async function ask(request: Request): Promise<Response> {
  const url = new URL(request.url);
  const path = url.pathname + url.search;
  if (request.method === 'GET' && boot.has(path)) {
    const answer = boot.get(path);
    boot.delete(path);
    return jsonResponse(answer);
  }
  const reads = request.method === 'GET';
  const began = performance.now();
  const late = () => performance.now() - began > GIVE_UP_MS;
  const body = reads ? undefined : await request.arrayBuffer();
  let last: Response | undefined;
  for (let round = 0; round < ROUNDS; round++) {
    for (let i = 0; i < nodes.length && !(last && late()); i++) {
      const at = (current + i) % nodes.length;
      try {
        const response = await attempt(nodes[at] as string, path, request, body?.byteLength ? body : undefined);
        // The service worker's copy: good if nobody has better.
        if (response.headers.has('x-kept')) {
          last ??= response;
          continue;
        }
        // A session is a cookie of its own node: that another one knows nobody says nothing.
        if (response.status === 401 && nodes[at] !== location.origin && !request.headers.has('authorization')) continue;
        // What may come out of the browser's own cache says when it was put there.
        if (!response.headers.get('cache-control')?.includes('max-age')) cluster.learn(response.headers.get('date') ?? undefined);
        if (!again(response)) {
          current = at;
          const index = Number(response.headers.get('x-log-index')) || 0;
          seen = Math.max(seen, index);
          if (!reads) written = Math.max(written, index);
          else if (!at && index >= written) written = 0;
          return response;
        }
        last = response;
      } catch (error) {
        if (request.signal?.aborted) throw error;
      }
    }
    // A read is not worth waiting long for: the page says what is wrong and offers to try again.
    if (!navigator.onLine || last?.headers.has('x-kept') || (reads && round >= 1) || late()) break;
    if (round < ROUNDS - 1) await pause(PAUSE_MS);
  }
  if (last) return last;
  throw new Refused({ code: navigator.onLine ? 'unreachable' : 'offline', status: 0 });
}

/** 128 random bits as text. Not `randomUUID`: pages that come without TLS, as a demo's do, have none. */
export const drawn = (): string => Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

export const client = createClient<paths>({ baseUrl: location.origin, fetch: ask });
client.use({
  onRequest({ request }) {
    if (request.method !== 'GET' && !request.headers.has('idempotency-key')) request.headers.set('idempotency-key', drawn());
    return request;
  },
});

type Answer<T> = { data?: T; error?: unknown; response: Response };

/** The answer's content; throws [`Refused`] if it is a refusal. */
export async function given<T>(answer: Promise<Answer<T>>): Promise<T> {
  const { data, error, response } = await answer;
  if (!response.ok) throw await read(error, response.status);
  return data as T;
}

/** The same for what is not JSON. */
export async function bytes(path: string, headers: Record<string, string>, signal?: AbortSignal): Promise<Response> {
  const response = await ask(new Request(location.origin + path, { headers, signal: signal ?? null }));
  if (!response.ok) throw await read(await response.json().catch(() => undefined), response.status);
  return response;
}

/** The node that answered last. */
export const answering = (): string => nodes[current] as string;

/** The node that live sockets go to, after so many failures. */
export const socketNode = (failures: number): string => (nodes[(current + failures) % nodes.length] as string).replace(/^http/, 'ws');
