//! Who works at this browser, and for which house: somebody with an account, whose session is a cookie that no script sees. All
//! that the pages for staff know of signing in is here.
import { client, given, type Schemas } from '$lib/api/client';
import { problemOf } from '$lib/api/problem';
import { store, stored } from '$lib/api/storage';
import { language } from '$lib/i18n/words.svelte';
import { setHouseZone } from '$admin/kit/time/days';
import { followSignOut, forgetStaff, WHO } from '$domain/offline/forget-staff';
import type { Viewer } from '$admin/shared/navigation/places';
import { hasRight, type Right } from './rights';

type Account = Schemas['Account'];
type House = Schemas['Membership'];

/** A network that takes longer is none, where it is known who worked here last. */
const PATIENCE_MS = 4_000;
/** The house that was chosen last, of several. */
const HOUSE = 'usher.house';

const session: { account?: Account; house?: House; known: boolean; ended: boolean } = $state({ known: false, ended: false });
/** Requests that are under way while somebody signs out get a 401, which must not say that the session has run out. */
let isSigningOut = false;

/** Whether it is known by now who works here. */
export const known = (): boolean => session.known;
/** Whether somebody is signed in who has to do with these pages. */
export const works = (): boolean => !!session.account?.operator || !!session.house;
/** Whether somebody was signed in until just now. */
export const ended = (): boolean => session.ended;
/** Who is signed in, whatever he or she may do. */
export const who = (): string => session.account?.email ?? '';
export const ownName = (): string => session.account?.name || who();
/** All houses that one works for, and the one whose things are shown. */
export const houses = (): House[] => session.account?.organizations ?? [];
export const organization = (): string | undefined => session.house?.organization;
/** What one is in that house. */
export const role = (): House['role'] | undefined => session.house?.role;
export const may = (right: Right): boolean => hasRight(role(), right);
/** Whether the organisation takes payments on site at another cash register, and so has no cash or tills here. */
export const usesOtherRegister = (): boolean => !!session.house?.other_register;
/** The language in whose alphabet the house sorts people. */
export const houseLanguage = (): string => session.house?.language ?? language();
/** Whether one runs the cluster. */
export const operates = (): boolean => !!session.account?.operator;
export const viewer = (): Viewer => ({ role: role(), isOperator: operates(), hasTills: !usesOtherRegister(), uses: session.house?.uses });
/** What tells a node for whom one works, for requests beside the client's. */
export const credentials = (): Record<string, string> => (session.house ? { 'x-organization': session.house.organization } : {});

/** Works for another house: everything is loaded anew. */
export function workFor(house: string): void {
  store(HOUSE, house);
  location.assign('/admin');
}

function enter(account: Account | undefined): void {
  const last = stored(HOUSE, '');
  session.account = account;
  session.house = account?.organizations.find((house) => house.organization === last) ?? account?.organizations[0];
  setHouseZone(session.house?.time_zone ?? undefined);
  store(WHO, account ?? null);
}

export function renameHouse(name: string): void {
  for (const house of houses()) if (house.organization === organization()) house.name = name;
}

/** A house has no zone until it has a venue, which a manager may add at any moment. */
export const awaitsZone = (): boolean => may('manage') && !session.house?.time_zone;

/** Call it after a change that may give the house another zone or menu. If it fails, they stay until the next reload. */
export async function rereadHouse(): Promise<void> {
  const account = await given(client.GET('/api/v1/account')).catch(() => undefined);
  const now = account?.organizations.find((house) => house.organization === organization());
  if (!now || !session.house) return;
  Object.assign(session.house, { time_zone: now.time_zone, uses: now.uses });
  setHouseZone(now.time_zone ?? undefined);
  store(WHO, account);
}

export async function signOut(): Promise<void> {
  isSigningOut = true;
  try {
    await given(client.POST('/api/v1/sessions/sign-out', {}));
    // Without an account the page leaves for the sign-in form, which would cut this short.
    await forgetStaff().finally(() => enter(undefined));
  } finally {
    isSigningOut = false;
  }
}

followSignOut(() => enter(undefined));

client.use({
  onRequest({ request }) {
    for (const [name, value] of Object.entries(credentials())) request.headers.set(name, value);
    return request;
  },
  onResponse({ response }) {
    if (response.status !== 401 || !session.account || isSigningOut) return;
    enter(undefined);
    session.ended = true;
  },
});

async function look(): Promise<void> {
  const last = stored<Account | undefined>(WHO, undefined);
  // Without an answer whoever worked here last goes on with what this browser has. One that comes late counts as well.
  const late = setTimeout(() => {
    if (!last) return;
    enter(last);
    session.known = true;
  }, PATIENCE_MS);
  try {
    enter(await given(client.GET('/api/v1/account')));
  } catch (error) {
    enter(problemOf(error).status === 401 ? undefined : last);
  }
  clearTimeout(late);
  session.known = true;
}
void look();
