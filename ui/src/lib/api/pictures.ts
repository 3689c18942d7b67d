//! Tickets' codes as pictures, fetched with the credentials of whoever may have them.
import { bytes } from './client';

/** The address of a ticket or of a season ticket. */
export const ticketPath = (id: string): string => `/api/v1/${id.startsWith('stk_') ? 'season-' : ''}tickets/${id}`;

/** The SVG of a ticket's code, or of a season ticket's card. Throws if there is none to be had: a page of a node that is older, no network, a refusal. */
export async function codeOf(ticket: string, headers: Record<string, string>): Promise<string> {
  const svg = await bytes(ticketPath(ticket), { ...headers, accept: 'image/svg+xml' });
  if (!svg.headers.get('content-type')?.includes('svg')) throw new Error('no picture');
  return svg.text();
}

/** A picture as an address that `img` takes. */
export const asAddress = (svg: string): string => `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
