//! Addresses and pages: which page an address names, and going from one to the next without loading anew.
//! Deliberately not here: what the pages show.
import { withCampaign } from '$lib/api/campaign';
import { restorePosition, savePosition } from './scroll';

/** What an address names. */
export type Route = { page: 'browse' | 'event' | 'seats' | 'queue' | 'checkout' | 'basket' | 'withdraw' | 'order' | 'ticket' | 'waitlist' | 'entry' | 'unsubscribe' | 'gift' | 'donate' | 'join' | 'member' | 'subscriptions' | 'subscription' | 'renew' | 'find' | 'figures' | 'consent' | 'account' | 'text' | 'admin' | 'none'; id: string };

const OF_THINGS: Record<string, Route['page']> = { e: 'event', s: 'seats', q: 'queue', c: 'checkout', o: 'order', t: 'ticket', unsubscribe: 'unsubscribe', gift: 'gift' };
const TEXTS = ['help', 'accessibility', 'terms', 'privacy', 'legal'];

/** The page at an address. */
export function routeOf(path: string): Route {
  const staff = /^\/admin(?:\/|$)(.*?)\/?$/.exec(path);
  if (staff) return { page: 'admin', id: staff[1] ?? '' };
  const [first = '', id = '', more] = path.replace(/^\/+/, '').split('/');
  const page = OF_THINGS[first];
  if (page && id && more === undefined) return { page, id };
  // The title before an event's id is only for people to read.
  if (first === 'events' && id && more === undefined) return { page: 'event', id: id.replace(/.*-/, '') };
  // Joining a showtime's waitlist, and one's own place on it.
  if (first === 'w' && id && more === undefined) return { page: id.startsWith('wle_') ? 'entry' : 'waitlist', id };
  if (first === 'subscriptions' && more === undefined) return { page: id ? 'subscription' : 'subscriptions', id };
  if (first === 'subscriptions' && id.startsWith('pkg_') && more === 'seats') return { page: 'seats', id };
  if (first === '') return { page: 'browse', id: '' };
  if ((first === 'find' || first === 'figures' || first === 'consent' || first === 'account' || first === 'basket' || first === 'withdraw' || first === 'renew' || first === 'donate' || first === 'join' || first === 'member') && !id) return { page: first, id: '' };
  if (TEXTS.includes(first) && !id) return { page: 'text', id: first };
  return { page: 'none', id: '' };
}

/** Where places are chosen for a performance or a subscription. */
export const seatsLink = (id: string): string => (id.startsWith('pkg_') ? `/subscriptions/${id}/seats` : `/s/${id}`);

/** Where a subscriber answers for the next season. */
export const renewalLink = (code: string): string => `/renew#${code}`;

/** Where the visitor is; changes with each step. */
export const here = $state({ path: location.pathname, query: location.search, hash: location.hash, steps: 0 });

let leaving = false;
/** Whether the browser is on its way to another document. iOS has no event for that. */
export const isLeaving = (): boolean => leaving;

/** Loads another document, such as the payment page. */
export function leaveTo(to: string): void {
  leaving = true;
  location.assign(to);
}
window.addEventListener('pageshow', (event) => (leaving &&= !event.persisted));

function look(): void {
  leaving = false;
  savePosition(here.path + here.query);
  if (here.path !== location.pathname) {
    here.steps += 1;
    // Some browsers share this address instead of the one that they show.
    document.querySelector('link[rel=canonical]')?.remove();
  }
  here.path = location.pathname;
  here.query = location.search;
  here.hash = location.hash;
}

/** Goes to an address of ours; `replace` leaves no step to come back to. Another page opens at its top. */
export function go(to: string, replace = false): void {
  history[replace ? 'replaceState' : 'pushState'](null, '', withCampaign(to));
  const moved = here.path !== location.pathname;
  look();
  // Staff pages replace their address while they stay where they are.
  if (moved && !(replace && routeOf(here.path).page === 'admin')) scrollTo(0, 0);
}

/** Gives the page another address, as when what it is about has just been made: it stays as it is, with what is typed in it. */
export function rename(to: string): void {
  history.replaceState(null, '', withCampaign(to));
  here.path = location.pathname;
  look();
}

addEventListener('popstate', () => {
  const left = here.path + here.query;
  look();
  if (left !== here.path + here.query) restorePosition(here.path + here.query);
});
// Back from the payment page may bring the form out of the browser's cache, under the address of its order.
window.addEventListener('pageshow', ({ persisted }) => {
  if (persisted && here.path !== location.pathname && routeOf(location.pathname).page === 'order') go(location.href, true);
});
addEventListener('hashchange', () => (here.hash = location.hash));
document.addEventListener('click', (event) => {
  const link = (event.target as Element | null)?.closest?.('a');
  const plain = event.button === 0 && !event.metaKey && !event.ctrlKey && !event.shiftKey && !event.altKey;
  if (!link || !plain || event.defaultPrevented || link.target || link.hasAttribute('download')) return;
  // From the public pages to those of staff and back the page is loaded anew: they are two programs.
  const page = routeOf(link.pathname).page;
  const ours = link.origin === location.origin && page !== 'none' && (page === 'admin') === (routeOf(location.pathname).page === 'admin');
  leaving = !ours && link.protocol.startsWith('http');
  if (!ours || (link.hash && link.pathname === location.pathname && link.search === location.search)) return;
  event.preventDefault();
  go(link.pathname + link.search + link.hash);
});
