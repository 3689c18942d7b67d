// Search engines, adverts and newsletters add parameters of their own to links, which the search would refuse.
import type { operations } from '$lib/api/types';

type Query = NonNullable<operations['get_search']['parameters']['query']>;

/** The node chooses the same for the response that it puts into the page (`api/src/site/ui/shell.rs`). */
const KNOWN: Record<Exclude<keyof Query, 'limit' | 'cursor' | 'consistency'>, 1> = {
  q: 1,
  organization: 1,
  city: 1,
  category: 1,
  tag: 1,
  language: 1,
  near: 1,
  within_km: 1,
  from: 1,
  until: 1,
  currency: 1,
  price_min: 1,
  price_max: 1,
  accessible: 1,
  places: 1,
  sort: 1,
};

/** Others use these names too: newsletters, for example, put their own name in `from`. */
const VALUES: Record<string, RegExp> = { from: /^\d{4}-/, sort: /^(relevance|date|distance|price)$/ };

const isOurs = ([name, value]: [string, string]) =>
  Object.keys(KNOWN).includes(name) && (VALUES[name]?.test(value) ?? true);

/** The filters and the sort order in an address's query, in the order that they have there. */
export const searchIn = (query: string): URLSearchParams =>
  new URLSearchParams([...new URLSearchParams(query)].filter(isOurs));
