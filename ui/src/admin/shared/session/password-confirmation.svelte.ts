// Repeats a request that the server accepts only after the password has been entered again, so that no form has to.
import { client, drawn } from '$lib/api/client';
import { read } from '$lib/api/problem';
import type { paths } from '$lib/api/types';

/** An announced change is one about which the server e-mails all owners. */
export type Purpose = 'change' | 'announced_change' | 'download';

const ANNOUNCED_PATHS = new Set<string>([
  '/api/v1/bank-account',
  '/api/v1/organizations/{organization}/retention',
  '/api/v1/stripe/keys',
  '/api/v1/stripe/mode',
] satisfies (keyof paths)[]);

export function purposeOf(schemaPath: string): Purpose {
  return ANNOUNCED_PATHS.has(schemaPath) ? 'announced_change' : 'change';
}

/** `answer` is set while the dialog is open. Without a token, the refusal stands. */
export const confirmation: { answer?: (token?: string) => void; purpose: Purpose } = $state({ purpose: 'change' });

/** A body can be read only once. */
const copies = new WeakMap<Request, Request>();

export function askForToken(purpose: Purpose): Promise<string | undefined> {
  const earlier = confirmation.answer;
  confirmation.purpose = purpose;
  return new Promise((resolve) => {
    confirmation.answer = (token) => {
      confirmation.answer = undefined;
      earlier?.(token);
      resolve(token);
    };
  });
}

async function needsPassword(response: Response): Promise<boolean> {
  const body: unknown = await response
    .clone()
    .json()
    .catch(() => undefined);
  return (await read(body, response.status)).problem.reason === 'password-required';
}

client.use({
  onRequest({ request }) {
    if (request.method !== 'GET') copies.set(request, request.clone());
  },
  async onResponse({ request, response, options, schemaPath }) {
    const copy = copies.get(request);
    if (!copy || response.status !== 403) return response;
    // The request's time limit aborts an unread body, and the dialog may stay open for longer than that.
    const refusal = new Response(await response.arrayBuffer(), response);
    const token = (await needsPassword(refusal)) && (await askForToken(purposeOf(schemaPath)));
    if (!token) return refusal;
    // Other middleware may have added headers since the copy was made.
    request.headers.forEach((value, name) => copy.headers.set(name, value));
    copy.headers.set('idempotency-key', drawn());
    copy.headers.set('x-confirmation', token);
    return options.fetch(copy);
  },
});
