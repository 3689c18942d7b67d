//! Which nodes the widget asks: the one that served the script, then the cluster's other addresses. They are remembered, so that
//! a cached script still starts when its own node is down.
import { campaign } from '$lib/api/campaign';
import { answering, client, given, nodes, type Schemas } from '$lib/api/client';
import { store, stored } from '$lib/api/storage';

let key = '';

function add(urls: string[]): void {
  for (const url of urls) if (!nodes.includes(url)) nodes.push(url);
}

/** Replaces the page's own address, which is no node here. */
export function startAt(script: string): void {
  const { origin } = new URL(script);
  key = `usher.widget.nodes.${origin}`;
  nodes.length = 0;
  add([origin, ...stored<string[]>(key, [])]);
}

/** What the widget shows of an event, or without one of the programme. Refused with `cross-origin` on a site that its organization has not listed. */
export async function readEvent(event: string, organization?: string): Promise<Schemas['Widget']> {
  const found = await given(event ? client.GET('/api/v1/events/{event}/widget', { params: { path: { event } } }) : client.GET('/api/v1/widget', { params: { query: { organization } } }));
  store(key, found.nodes);
  add(found.nodes);
  return found;
}

/** The address of one of Usher's pages at the node that answered last, with the campaign that led to this website. */
export function addressOf(path: string): string {
  const url = new URL(answering() + path);
  for (const [name, value] of Object.entries(campaign)) url.searchParams.set(name, value);
  return url.href;
}

/** Opens one of Usher's pages. They cannot be shown in a frame. */
export const leaveFor = (path: string): void => void open(addressOf(path), '_top');
