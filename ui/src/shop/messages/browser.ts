//! This browser's notifications: asked for by a click, told to the cluster for one order or one place on a waitlist, and taken back.
//! The browser has one subscription for all of them.
import { client, given, meta, type Schemas } from '$lib/api/client';
import { standingBy, store, stored } from '$lib/api/storage';

/** What notifications are about, and what opens that. */
export type About = { order: string } | { entry: string };
type Headers = Record<string, string>;

/** The cluster's key; none if it sends no notifications. */
const KEY = meta('push')[0];
const ABOUT = 'usher.notified';
const ABOUT_MAX = 40;

const nameOf = (about: About): string => ('order' in about ? about.order : about.entry);
export const canNotify = (): boolean => !!KEY && isSecureContext && 'PushManager' in window && 'Notification' in window;
export const notifies = (about: About): boolean => canNotify() && Notification.permission === 'granted' && stored<string[]>(ABOUT, []).includes(nameOf(about));
const note = (about: About, is: boolean): void => store(ABOUT, [...(is ? [nameOf(about)] : []), ...stored<string[]>(ABOUT, []).filter((one) => one !== nameOf(about))].slice(0, ABOUT_MAX));

export const inText = (bytes: ArrayBuffer | null | undefined): string =>
  btoa(String.fromCharCode(...new Uint8Array(bytes ?? new ArrayBuffer(0)))).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');

const change = (about: About, headers: Headers, body: Schemas['ContactPatch']) =>
  'order' in about
    ? given(client.PATCH('/api/v1/orders/{order}/contact', { params: { path: about }, headers, body }))
    : given(client.PATCH('/api/v1/waitlist/{entry}/contact', { params: { path: about }, headers, body }));

/** What came of asking: they are on, the visitor has blocked them, or the browser cannot. */
export async function turnOn(about: About, headers: Headers): Promise<'on' | 'blocked' | 'not'> {
  // Some browsers ask only while they handle a click, so this comes first.
  if ((await Notification.requestPermission()) !== 'granted') return 'blocked';
  let subscription: PushSubscription | undefined;
  try {
    const { pushManager } = await standingBy('/sw.js');
    const known = await pushManager.getSubscription();
    // The cluster has another key since.
    if (known && inText(known.options.applicationServerKey) !== KEY) await known.unsubscribe();
    subscription = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: KEY as string });
  } catch {
    return 'not';
  }
  const keys = { p256dh: inText(subscription.getKey('p256dh')), auth: inText(subscription.getKey('auth')) };
  await change(about, headers, { subscribe: { endpoint: subscription.endpoint, keys, server_key: KEY as string } });
  note(about, true);
  return 'on';
}

/** Other orders go on. */
export async function turnOff(about: About, headers: Headers): Promise<void> {
  const { pushManager } = await standingBy('/sw.js');
  const known = await pushManager.getSubscription();
  if (known) await change(about, headers, { unsubscribe: known.endpoint });
  note(about, false);
}
