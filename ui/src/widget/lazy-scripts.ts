// Loads the scripts that few visitors need: the list of events, and the work for a proof.
import { answering, client, given } from '$lib/api/client';
import { cluster } from '$lib/api/clock';
import { problemOf } from '$lib/api/problem';
import { date, lastDay, money, time } from '$lib/i18n/format';
import { saleTag } from '$domain/showtimes/sale-status';
import { exact, h } from './dom';
import { problemNote } from './parts';
import { t } from 'texts:widget';

type Query = {
  organization: string;
  category: string | undefined;
  sort: 'date';
  limit: number;
  cursor: string | undefined;
};

/**
 * For the list. A browser may keep the scripts from different releases, so do not rename these or take any away. The list can use
 * the texts of `widget.json`, and those of `base.json` that the widget itself uses.
 */
export const tools = {
  ...{ h, exact, t, date, time, lastDay, money, saleTag },
  now: () => cluster.now(),
  search: (query: Query) => given(client.GET('/api/v1/search', { params: { query } })),
  problemNote: (error: unknown) => problemNote(problemOf(error)),
};
export type Tools = typeof tools;

type Scripts = { programme: typeof import('./programme'); solve: typeof import('$domain/queue/solve') };
/** A browser remembers that an import has failed, so another try needs another address. */
let failures = 0;

export async function loadScript<Name extends keyof Scripts>(name: Name): Promise<Scripts[Name]> {
  try {
    return (await import(
      /* @vite-ignore */ `${answering()}/widget/${name}.js${failures ? `?${failures}` : ''}`
    )) as Scripts[Name];
  } catch (error) {
    failures += 1;
    throw error;
  }
}

/** Takes the place of `$domain/queue/solve` in the widget's script. */
export const solve: Scripts['solve']['solve'] = async (challenge) => (await loadScript('solve')).solve(challenge);
