// Which column of a list of customers is which, judged by its heading and its values.
import { CHANNELS } from '$domain/marketing/channels';
import { LABEL_CHARS_MAX } from '$admin/kit/limits';
import { headerOf, type Line } from '$admin/shared/spreadsheets/table';
import { type Answer, answerOf } from './consent-answers';
import { cleaned, isEmail } from '$admin/shared/spreadsheets/cells';
import { type Detail, detailOf, DETAILS, MEANT, NAME_PARTS, personOf, placeOf } from './headings';
import { type Channel, channelsNamedIn, marketingOf, namesRegister } from './marketing';
import { recordsIn } from './records';

export type Meaning = Detail | `${'consent' | 'wording'}_${Channel}` | `refusal_${Channel | 'all'}` | 'status';
export type Column = {
  /** Its place in a line, from 0. */
  at: number;
  heading: string;
  sample: string;
  meaning: Meaning | '';
  /** It seems to be about marketing, but staff have to say what it means. */
  isUnsure: boolean;
  /** Staff have chosen not to import it. */
  isDismissed?: boolean;
  /** Its heading forbids marketing, so it never gives consent. */
  forbids: boolean;
};
/** A column of any list, which may have meanings of its own. */
export type AnyColumn = Pick<Column, 'at' | 'heading' | 'sample'> &
  Partial<Omit<Column, 'meaning'>> & { meaning: string };

export const MENU = {
  details: DETAILS,
  consent: [...CHANNELS.map((channel) => `consent_${channel}` as const), 'status'],
  refusal: [...CHANNELS, 'all' as const].map((channel) => `refusal_${channel}` as const),
  wording: CHANNELS.map((channel) => `wording_${channel}` as const),
} satisfies Record<string, Meaning[]>;

const MAILING_WORDS = /subscri|opt|clean|contact|mail|gemeldet|abbestellt|werbung|abon/i;
const SAYS: Answer[] = ['in', 'out', 'never'];
const TITLES_MAX = 20;
/** Longer text is no answer about marketing, and is not worth reading as one. */
const ANSWER_CHARS_MAX = 40;

/** Brackets are dropped only after they have been searched for words about marketing. */
function readHeading(heading: string) {
  const detail = detailOf(heading);
  const marketing = detail ? undefined : marketingOf(heading);
  return { marketing, detail: marketing ? undefined : (detail ?? detailOf(heading.replace(/\([^()]*\)/g, ''))) };
}

const hasEmail = (cell: string) => /^\S+@\S+\.\S+$/.test(cell);

function knownIn({ cells }: Line): number {
  if (cells.some(hasEmail)) return 0;
  const read = cells.map(readHeading);
  return new Set(read.flatMap(({ detail, marketing }) => detail ?? (marketing ? 'marketing' : []))).size;
}

/** The number of the line with the headings, or 0. A line with an e-mail address is a customer. */
export function headingLine(lines: Line[]): number {
  const known = lines.slice(0, TITLES_MAX).map(knownIn);
  const most = Math.max(0, ...known);
  const guess = headerOf(lines, MEANT);
  const found =
    most > 1 ? lines[known.indexOf(most)] : (lines.find(({ line }) => line === guess) ?? (known[0] ? lines[0] : null));
  return found && !found.cells.some(hasEmail) ? found.line : 0;
}

function guess(heading: string, sample: string, values: Set<string>): Meaning | 'unsure' | '' {
  const { detail, marketing } = readHeading(heading);
  const answer = (value: string): Answer => (value.length > ANSWER_CHARS_MAX ? 'unreadable' : answerOf(value));
  const some = (...wanted: Answer[]) => [...values].some((value) => wanted.includes(answer(value)));
  const isYesOrNo = () => ['yes', 'no'].includes(answer(sample)) && !some('unreadable', 'date');

  if (marketing?.kind === 'refusal') return `refusal_${marketing.channel}`;
  if (detail === 'company' && /^\W*institution\b/i.test(heading) && isYesOrNo()) return 'institution';
  if (detail === 'institution') return /^(individual|household|organi[sz]ation)$/i.test(sample) ? detail : '';
  // Usher's own export has the internal ID beside the customer number.
  if (detail === 'number' && sample.startsWith('cus_')) return '';
  if (detail === 'title' && [...values].some(({ length }) => length > LABEL_CHARS_MAX)) return '';
  if (detail) return ['emails', 'phone', 'number'].includes(detail) && isYesOrNo() ? 'unsure' : detail;
  if (isEmail(sample) && (!heading || (marketing && /mail|posta/i.test(heading)))) return 'emails';
  if (marketing?.kind === 'consent' || marketing?.kind === 'wording') return `${marketing.kind}_${marketing.channel}`;

  const onlyRefuses = () => some('out', 'never') && !some('yes', 'no', 'date', 'unreadable');
  if (marketing?.kind === 'status' && namesRegister(heading) && onlyRefuses()) {
    return `refusal_${channelsNamedIn(heading)[0] ?? 'all'}`;
  }
  // Orders and memberships have a status too, which may be "declined" or "granted".
  const isAboutMailings = [...values].some((value) => MAILING_WORDS.test(value) && SAYS.includes(answer(value)));
  if (isAboutMailings && marketing?.kind === 'status') {
    return marketing.channel === 'email' ? 'status' : `consent_${marketing.channel}`;
  }
  // The refusals in a column of unsure meaning count, and its consents do not.
  if (isAboutMailings && onlyRefuses()) return 'refusal_email';
  const isChannel = /^(post|sms|text)$/i.test(heading) && isYesOrNo();
  return marketing || isChannel || some('out', 'never') ? 'unsure' : '';
}

/** Beside a column of consents, "Cancelled" is taken to be about them. The status must not give consent itself. */
function withStatus(columns: Column[], values: Set<string>[]): Column[] {
  if (!columns.some(({ meaning }) => meaning.startsWith('consent'))) return columns;
  return columns.map((column) => {
    const marketing = column.isUnsure ? marketingOf(column.heading) : undefined;
    if (marketing?.kind !== 'status' || marketing.channel !== 'email') return column;
    const grants = [...(values[column.at] ?? [])].some((value) => answerOf(cleaned(value)) === 'in');
    return grants ? column : { ...column, meaning: 'status', isUnsure: false };
  });
}

/** An order names a buyer and an attendee, or somebody to bill and somebody to deliver to. The first is the customer. */
function withOnePerson(columns: Column[]): Column[] {
  const whose = ({ heading, meaning }: Column) =>
    personOf(heading) || (NAME_PARTS.includes(meaning) ? placeOf(heading).replace('other', '') : '');
  const first = columns.find(({ meaning }) => NAME_PARTS.includes(meaning));
  if (!first) return columns;
  const own = new Set(columns.filter((column) => whose(column) === whose(first)).map(({ meaning }) => meaning));
  return columns.map((column) => {
    const { meaning } = column;
    const isTaken = NAME_PARTS.includes(meaning) || (['emails', 'phone'].includes(meaning) && own.has(meaning));
    return isTaken && whose(column) && whose(column) !== whose(first) ? { ...column, meaning: '' } : column;
  });
}

/** The columns that have data below the headings. */
export function columnsIn(lines: Line[], header: number): Column[] {
  const headings = lines.find(({ line }) => line === header)?.cells ?? [];
  const values: Set<string>[] = [];
  for (const { cells } of recordsIn(lines, header)) {
    cells.forEach((cell, at) => cell && cell !== headings[at] && (values[at] ??= new Set()).add(cell));
  }
  // Mailchimp adds the region from which somebody opened an e-mail, which is no part of their address.
  const isMailchimp = headings.includes('LEID') || headings.includes('MEMBER_RATING');
  const columns = values.flatMap((all, at): Column[] => {
    const heading = cleaned(headings[at] ?? '');
    const sample = cleaned([...all].find(cleaned) ?? '');
    if (!sample) return [];
    const guessed = isMailchimp && heading === 'REGION' ? '' : guess(heading, sample, all);
    const isUnsure = guessed === 'unsure';
    return [
      {
        at,
        heading,
        sample,
        meaning: isUnsure ? '' : guessed,
        isUnsure,
        forbids: readHeading(heading).marketing?.kind === 'refusal',
      },
    ];
  });
  return withOnePerson(withStatus(columns, values));
}
