//! A connected app as a form has it, and as the interface does. Pure: the pages show it.
import type { Schemas } from '$lib/api/client';
import { CLIENT_URI_CHARS_MAX, CLIENT_URIS_MAX } from '$admin/kit/limits';

export type App = Schemas['Client'];
/** All that is typed is text: an address a line. */
export type Draft = { name: string; server: boolean; back: string; out: string; scopes: Schemas['Scope'][] };
export const EMPTY: Draft = { name: '', server: true, back: '', out: '', scopes: ['read'] };

/** Whether people may be sent there: https, http to this computer, or an app's own scheme, as the server has it. */
export function isTarget(address: string): boolean {
  const [, scheme = '', rest = ''] = /^([^:]*):(.*)$/.exec(address) ?? [];
  if (!scheme || address.length > CLIENT_URI_CHARS_MAX || !/^[\x21-\x7e]+$/.test(address) || /[#"<>\\*]/.test(address)) return false;
  const authority = rest.startsWith('//') ? rest.slice(2).split(/[/?]/)[0] : undefined;
  const host = authority === undefined || authority.includes('@') ? '' : (/^(?:\[[^\]]*\]|[^:]*)/.exec(authority)?.[0] ?? '');
  if (scheme === 'https') return host !== '';
  return scheme === 'http' ? ['127.0.0.1', '[::1]', 'localhost'].includes(host) : /^[a-z\d+-]*\.[a-z\d.+-]*$/i.test(scheme);
}

const lines = (text: string): string[] => text.split(/\s+/).filter(Boolean);

/** What is wrong with a field: nothing in it, or these addresses. */
export type Wrong = { name?: true; back?: string[]; out?: string[]; scopes?: true };

export function bodyOf(draft: Draft): { body: Schemas['ClientBody']; wrong: Wrong } {
  const [redirect_uris, logout_uris] = [lines(draft.back), lines(draft.out)];
  const bad = (of: string[]) => [...of.filter((one) => !isTarget(one)), ...of.slice(CLIENT_URIS_MAX)];
  const wrong: Wrong = {
    ...(draft.name.trim() ? {} : { name: true as const }),
    ...(bad(redirect_uris).length ? { back: bad(redirect_uris) } : {}),
    ...(bad(logout_uris).length ? { out: bad(logout_uris) } : {}),
    // It could neither sign anybody in nor do anything by itself.
    ...(redirect_uris.length || draft.scopes.length ? {} : { scopes: true as const }),
  };
  return { body: { name: draft.name.trim(), redirect_uris, logout_uris, scopes: draft.scopes }, wrong };
}

export const draftOf = (app: App): Draft => ({ name: app.name, server: app.confidential, back: (app.redirect_uris ?? []).join('\n'), out: (app.logout_uris ?? []).join('\n'), scopes: app.scopes ?? [] });
