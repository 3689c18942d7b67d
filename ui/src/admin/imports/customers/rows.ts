// Turns the lines of a file into the customers that the server takes.
import { CHANNELS } from '$domain/marketing/channels';
import { fold } from '$admin/kit/fold';
import type { Line } from '$admin/shared/spreadsheets/table';
import type { Details } from '$admin/shared/customers/customer';
import { addressColumns, addressesOf } from './address';
import { cleaned, isEmail } from '$admin/shared/spreadsheets/cells';
import type { Column } from './columns';
import { type Wishes, wishesReader } from './consents';
import { type Cells, detailsOf, phonesOf } from './details';
import { type Doubt, doubtsReader } from './consent-doubts';
import { recordsIn, saysTotal } from './records';
import { isRounded, withSharedRefusals } from './refusals';
import { dividerIn } from './remarks';
import { withoutDoubtful } from './withheld-consents';

/** The page finds these itself. */
const OWN_REASONS = ['email', 'name', 'phone', 'consent', 'hidden', 'left_out', 'heading'] as const;
type Reason = (typeof OWN_REASONS)[number] | 'taken' | 'number' | 'household' | 'contact' | 'other';
/** `refused` says why the line is left out, and `withheld` why a yes on it does not count. */
export type Row = Wishes & { line: number; details: Details; refused?: string; withheld?: Doubt };

function faultOf({ name, emails }: Details, cells: Cells): Reason | undefined {
  if (!name && !emails.length) return 'name';
  if (!emails.every(isEmail)) return 'email';
  return phonesOf(cells).some(isRounded) ? 'phone' : undefined;
}

/** A total's figures may stand in any column. Sum is also a surname, so whoever can be reached is kept. */
function isTotal(cells: string[], { name, emails, phone }: Details): boolean {
  if (emails.some(isEmail) || /(\d\D*){6}/.test(phone)) return false;
  return saysTotal(name) || (saysTotal(cells.find(Boolean)) && /^$|\d/.test(name));
}

function headingRow(line: number, cells: string[]): Row {
  const details = { ...detailsOf(() => [], { main: '', others: [] }), name: cells.filter(Boolean).join(' | ') };
  return { line, details, consents: [], overruled: [], refused: 'heading' };
}

/** Skips the lines above the headings, totals, and lines with nothing in the chosen columns. */
export function rowsOf(lines: Line[], header: number, columns: Column[]): Row[] {
  const used = columns.filter(({ meaning }) => meaning);
  const places = addressColumns(used);
  const wishesOf = wishesReader(used);
  const doubtsOf = doubtsReader(columns);
  const doubts = new Map<number, Doubt[]>();
  const records = new Set(recordsIn(lines, header).map(({ line }) => line));
  let above: Doubt[] = [];
  const rows = lines.flatMap(({ line, cells: raw, hidden, struck }): Row[] => {
    const divider = line === header ? undefined : dividerIn(raw);
    if (divider) above = divider.refuses ? [{ kind: 'divider', text: divider.text, channels: CHANNELS }] : [];
    if (line <= header) return [];
    if (divider || !records.has(line)) return [headingRow(line, raw)];
    const texts: string[] = [];
    const byMeaning = new Map<string, string[]>();
    for (const { at, meaning } of used) {
      const text = (texts[at] = raw[at] ? cleaned(raw[at]) : '');
      if (text) byMeaning.set(meaning, [...(byMeaning.get(meaning) ?? []), text]);
    }
    if (!byMeaning.size) return [];
    // A list of those who have unsubscribed may have their addresses under that very heading.
    if (!byMeaning.has('emails')) byMeaning.set('emails', byMeaning.get('refusal_email')?.filter(isEmail) ?? []);
    const cells: Cells = (meaning) => byMeaning.get(meaning) ?? [];
    const details = detailsOf(cells, addressesOf(places, texts));
    if (isTotal(raw, details)) return [];
    const { isUnreadable, ...wishes } = wishesOf(texts, details.tags);
    // People hide or strike out those who have left the list.
    const refused = hidden || struck ? 'hidden' : (faultOf(details, cells) ?? (isUnreadable ? 'consent' : undefined));
    const found = [...above, ...doubtsOf(raw)];
    if (found.length) doubts.set(line, found);
    return [{ line, details, ...wishes, refused }];
  });
  return withoutDoubtful(withSharedRefusals(rows), doubts);
}

export const needsWording = ({ refused, consents }: Row): boolean =>
  !refused && consents.some(({ granted, wording }) => granted && !wording);

/** Finds the people who get no record of their own, because an earlier line has their e-mail address. */
export function sharedAddresses<R extends Pick<Row, 'details'>>(rows: R[]): { row: R; first: R }[] {
  const owners = new Map<string, R>();
  return rows.flatMap((row) => {
    if (!row.details.name) return [];
    const emails = row.details.emails.map((email) => email.toLowerCase());
    const first = emails.map((email) => owners.get(email)).find(Boolean) ?? row;
    for (const email of emails) owners.set(email, first);
    return first === row || fold(first.details.name) === fold(row.details.name) ? [] : [{ row, first }];
  });
}

export function reasonOf(code = ''): Reason {
  const own = OWN_REASONS.find((reason) => reason === code);
  if (own) return own;
  if (code === 'email-of-other-customer') return 'taken';
  if (code === 'customer-number-taken') return 'number';
  if (code === 'household-full') return 'household';
  if (code === 'customer-without-contact') return 'contact';
  if (code.includes('email')) return 'email';
  return code.includes('name') ? 'name' : 'other';
}
