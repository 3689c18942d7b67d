//! Money and dates as the visitor's language writes them. Money comes in minor units; dates are shown in the venue's time.
//! What a browser does not know (a zone that is newer, a language tag of somebody's own) never throws: one date less would be a
//! page less.
import decimals from './decimals.json';
import { language, sayIf } from './words.svelte';

export type Money = { amount: number; currency: string };

/** Formats take long to make, some 20 µs: each is made once. */
const kept = new Map<string, unknown>();
function once<T>(key: string, make: () => T): T {
  const found = (kept.get(key) as T | undefined) ?? make();
  kept.set(key, found);
  return found;
}
/** What is made, unless the browser refuses to. */
function or<T, N>(make: () => T, none: N): T | N {
  try {
    return make();
  } catch {
    return none;
  }
}

/** Digits behind the point, as the server reckons them (`decimals.json`): browsers leave out those that are no longer minted. */
export const digitsOf = (currency: string): number => once(currency, () => Number(Object.entries(decimals).find(([, all]) => all.includes(currency))?.[0] ?? 2));

/** An amount; whole amounts without `,00` if `short`. */
export function money({ amount, currency }: Money, short = false): string {
  const digits = digitsOf(currency);
  const unit = 10 ** digits;
  const shown = short && amount % unit === 0 ? 0 : digits;
  const format = () => new Intl.NumberFormat(language(), { style: 'currency', currency, minimumFractionDigits: shown, maximumFractionDigits: shown });
  return once(`${language()} ${currency} ${shown}`, format).format(amount / unit);
}

/** A share from 0 to 1, as the language writes it: 20% in English, 20 % in German and %20 in Turkish. */
export const percent = (share: number, decimals = 0): string => share.toLocaleString(language(), { style: 'percent', maximumFractionDigits: decimals });

const SERVER_FEES = new Map([['Fees', 'fees'], ['Exchange fee', 'fees.exchange'], ['Price difference', 'fees.difference']]);
/** The name of a receipt's fee. Those that an organization has not named come from the server in English. */
export const feeName = (name: string): string => sayIf(SERVER_FEES.get(name) ?? '') ?? name;

/** The sum of amounts of one currency. */
export function sum(values: Money[], currency: string): Money {
  return { amount: values.reduce((all, value) => all + value.amount, 0), currency };
}

/** Several things in a sentence: "7, 8 and 9". */
export const list = (words: string[]): string => once(`list ${language()}`, () => new Intl.ListFormat(language().replace('en', 'en-GB'))).format(words);

/** The visitor's own region of the language, if they have one: an Englishman's evening begins at 19:30. */
export const locale = (): string => navigator.languages?.find((of) => of.split('-')[0] === language() && or(() => new Intl.Locale(of), undefined)) ?? language();

/** What a language is called. Browsers lack the names of some that theatres use. */
export const languageName = (tag: string): string => sayIf(`spoken.${tag}`) ?? or(() => new Intl.DisplayNames([language()], { type: 'language' }).of(tag), undefined) ?? tag;

/** Where the visitor is. */
export const localZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
/** Whether the browser has this zone's time. */
const isKnown = (zone: string): boolean => once(`zone ${zone}`, () => or(() => !!new Intl.DateTimeFormat('en', { timeZone: zone }), false));

const DAY_MS = 86_400_000;
/** How far a zone's clocks are ahead of UTC at a time, in ms. */
export function ahead(at: number, zone: string): number {
  const whole = { year: 'numeric', month: 'numeric', day: 'numeric', hour: 'numeric', minute: 'numeric', second: 'numeric', hourCycle: 'h23' } as const;
  const parts = once(`clock ${zone}`, () => new Intl.DateTimeFormat('en', { timeZone: zone, ...whole })).formatToParts(at);
  const [year = 0, month = 1, ...more] = ['year', 'month', 'day', 'hour', 'minute', 'second'].map((name) => Number(parts.find((part) => part.type === name)?.value));
  return Date.UTC(year, month - 1, ...more) - Math.floor(at / 1000) * 1000;
}
/** Which of two it is, such as `GMT+2`, where clocks that were put back show the same time again; nothing where there is but one. */
function which(at: number, zone: string): string {
  const now = ahead(at, zone);
  const isTwice = [at - DAY_MS, at + DAY_MS].map((near) => ahead(near, zone)).some((other) => other !== now && ahead(at + now - other, zone) === other);
  if (!isTwice) return '';
  const minutes = Math.abs(now) / 60_000;
  return ` GMT${now ? (now < 0 ? '-' : '+') + Math.floor(minutes / 60) : ''}${minutes % 60 ? `:${minutes % 60}` : ''}`;
}

/** A part of a time in a zone; in UTC, and saying so, if the browser does not know the zone. */
export function date(at: string, zone: string, shown: Intl.DateTimeFormatOptions): string {
  const when = Date.parse(at);
  if (Number.isNaN(when)) return '';
  const [known, tells] = [isKnown(zone), (shown.hour || shown.timeStyle) && !shown.timeZoneName];
  const text = once(`${language()} ${zone} ${JSON.stringify(shown)}`, () => new Intl.DateTimeFormat(locale(), { timeZone: known ? zone : 'UTC', ...shown })).format(when);
  return tells ? text + (known ? which(when, zone) : ' UTC') : text;
}

export const day = (at: string, zone: string) => date(at, zone, { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' });
export const dayShort = (at: string, zone: string) => date(at, zone, { weekday: 'short', day: 'numeric', month: 'short' });
export const time = (at: string, zone: string) => date(at, zone, { hour: 'numeric', minute: '2-digit' });
export const dayAndTime = (at: string, zone: string) => `${date(at, zone, { weekday: 'long', day: 'numeric', month: 'long' })}, ${time(at, zone)}`;
/** What follows the start of a performance that runs for several days. */
export const lastDay = ({ runs_until: end, zone }: { runs_until?: string | null; zone?: string | null }) => (end ? ` – ${dayShort(end, zone ?? 'UTC')}` : '');

/** How long something lasts: "5 minutes", or seconds where it is no whole number of them. */
export function lasting(seconds: number): string {
  const [amount, unit] = seconds % 60 ? [seconds, 'second'] : [seconds / 60, 'minute'];
  return once(`${language()} ${unit}`, () => new Intl.NumberFormat(language(), { style: 'unit', unit, unitDisplay: 'long' })).format(amount);
}

/** The time where the visitor is, if it differs from the venue's. */
export function yourTime(at: string, zone: string): string | undefined {
  const [when, mine] = [Date.parse(at), localZone];
  if (Number.isNaN(when) || !isKnown(mine) || ahead(when, mine) === ahead(when, isKnown(zone) ? zone : 'UTC')) return undefined;
  return date(at, mine, { weekday: 'short', hour: 'numeric', minute: '2-digit', timeZoneName: 'short' });
}

/** The day of a time in a zone as `2026-11-23`: what days are compared by. */
export function dayKey(at: string, zone: string): string {
  const when = Date.parse(at);
  return or(() => new Date(when + ahead(when, isKnown(zone) ? zone : 'UTC')).toISOString().slice(0, 10), '');
}
