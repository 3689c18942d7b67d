//! Replacements for `AbortSignal.timeout`, `AbortSignal.any` and `Response.json`, which older phones lack.

/** A signal that aborts after `ms`, or as soon as `other` does. */
export function deadline(ms: number, other?: AbortSignal): AbortSignal {
  const controller = new AbortController();
  const abort = () => controller.abort();
  setTimeout(abort, ms);
  if (other?.aborted) abort();
  other?.addEventListener('abort', abort);
  return controller.signal;
}

export const jsonResponse = (body: unknown): Response =>
  new Response(JSON.stringify(body), { headers: { 'content-type': 'application/json' } });
