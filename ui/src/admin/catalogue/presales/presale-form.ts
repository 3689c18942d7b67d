// Presales as the rows of a form have them, and as the API takes them.
import type { Schemas } from '$lib/api/client';
import { atClock, momentOf, wallOf } from '$admin/kit/time/wall';

const KINDS = ['scheme', 'package', 'voucher'] as const;

export type Presale = Schemas['Presale'];
export type Kind = (typeof KINDS)[number];
/** `who` is a kind and an id, such as `scheme:sch_1`, and `from` a wall time. If the selected performances differ, an
    empty `from` leaves each as it is. */
export type Row = { who: string; from: string; differs?: boolean };
type Sold = { presales?: Presale[]; zone?: string | null };

export function whoOf(presale: Omit<Presale, 'from'>): string {
  const kind = KINDS.find((one) => presale[one]) ?? 'voucher';
  return `${kind}:${presale[kind]}`;
}

export function groupOf(who: string): Omit<Presale, 'from'> {
  const [kind = '', id] = who.split(':');
  return { [kind]: id };
}

const presaleOf = (who: string, from: string): Presale => ({ ...groupOf(who), from });

/** The groups that all of these performances are only for. */
export const sharedHolders = ([first, ...others]: Pick<Schemas['Showtime'], 'only_for'>[]): string[] =>
  (first?.only_for ?? []).map(whoOf).filter((who) => others.every((one) => one.only_for?.map(whoOf).includes(who)));

const own = ({ presales }: Sold, who: string) => presales?.find((one) => whoOf(one) === who);

export function rowsOf(all: Sold[]): Row[] {
  const groups = new Set(all.flatMap(({ presales = [] }) => presales.map(whoOf)));
  return [...groups].map((who) => {
    const [from = '', ...others] = new Set(all.map((one) => wallOf(own(one, who)?.from ?? '', one.zone ?? 'UTC')));
    return others.length ? { who, from: '', differs: true } : { who, from };
  });
}

/** A date field passes through the years 0002, 0020 and 0202 while somebody types 2027. */
export const isComplete = ({ who, from, differs }: Row): boolean =>
  !!who && (from ? /^[1-9]\d{3}-/.test(from) : !!differs);

/** A time that was not changed keeps its seconds, because the server checks only presales that are new. */
export function presalesOf(rows: Row[], sold: Sold): Presale[] {
  const zone = sold.zone ?? 'UTC';
  return rows.flatMap(({ who, from }) => {
    const before = own(sold, who)?.from;
    if (before && (!from || from === wallOf(before, zone))) return presaleOf(who, before);
    return from ? presaleOf(who, momentOf(from, zone)) : [];
  });
}

/** A presale stays on record when the general sale is brought forward, but no longer does anything. */
export const effective = ({
  presales = [],
  on_sale_from: general,
}: Sold & { on_sale_from?: string | null }): Presale[] =>
  presales
    .filter(({ from }) => Date.parse(from) < Date.parse(general ?? ''))
    .sort((a, b) => Date.parse(a.from) - Date.parse(b.from));

/** The presales for a copy that is so many days later. */
export function movedPresales(sold: Parameters<typeof effective>[0], days: number): Presale[] {
  const zone = sold.zone ?? 'UTC';
  return effective(sold).map((one) =>
    presaleOf(whoOf(one), atClock(one.from, zone, wallOf(one.from, zone).slice(11), days)),
  );
}

/** The presales for a performance that joins a run: those that all with the same start of sales share. */
export function sharedPresales(run: Parameters<typeof effective>[0][], opens: string): Presale[] {
  const alike = run.filter((one) => Date.parse(one.on_sale_from ?? '') === Date.parse(opens));
  const shared = effective(alike[0] ?? {}).filter((one) =>
    alike.every((other) => own(other, whoOf(one))?.from === one.from),
  );
  return shared.map((one) => presaleOf(whoOf(one), one.from));
}
