// The filters of the list. The page's address, the API and a saved segment all use the same query string.
export const FILTERS = [
  'tag',
  'consent',
  'bought',
  'came',
  'visits',
  'lapsed_months',
  'coming_days',
  'access_needs',
  'institution',
  'balance',
  'scheme',
  'lapsing_days',
  'fund',
] as const;
export type FilterName = (typeof FILTERS)[number];
export type Filters = Record<string, string>;

export const LAPSING_DAYS = 30;

export const SEGMENTS = [
  ['all', ''],
  ['coming', 'coming_days=7'],
  ['lapsed', 'visits=3&lapsed_months=12'],
  ['newsletter', 'consent=email'],
  ['access', 'access_needs=true'],
  ['institutions', 'institution=true'],
  ['unpaid', 'balance=unpaid'],
  ['owed', 'balance=owed'],
  ['credit', 'balance=credit'],
] as const;

/** Leaves out what is empty or unknown, which the API would refuse. */
export function filtersOf(query: string | Filters): Filters {
  const given = new URLSearchParams(query);
  return Object.fromEntries(
    ['q', ...FILTERS].map((name) => [name, given.get(name)?.trim()]).filter(([, value]) => value),
  );
}

/** The same filters always give the same text, so that a segment can be recognised. */
export const queryOf = (filters: string | Filters): string => String(new URLSearchParams(filtersOf(filters)));
export const listAddress = (filters: string | Filters): string =>
  `/admin/customers?${queryOf(filters)}`.replace(/\?$/, '');
