//! Refusals: what the server says is wrong, in the visitor's words where there are some.
import { addWords, type Key, language, say, sayIf, STAFF_LANGUAGES, type Values } from '$lib/i18n/words.svelte';

export type NamedPlace = { id: string; label: string };
export type Problem = {
  code: string;
  status: number;
  detail?: string;
  reason?: string;
  values?: Values;
  request_id?: string;
  seats?: NamedPlace[];
  suggestion?: NamedPlace[];
  errors?: { pointer?: string; detail?: string }[];
  pointer?: string;
  free?: number;
  max?: number;
  has?: number;
  event?: string;
  showtime?: string;
  question?: string;
  ticket?: number | null;
  from?: string;
  organization?: string;
  scope?: string;
  customers?: { id: string; name: string }[];
};

/** A request that was refused, or that no node answered. */
export class Refused extends Error {
  constructor(readonly problem: Problem) {
    super(problem.code);
  }
}

/** A refusal is shown without its reason's text rather than later than this. */
const TEXTS_PATIENCE_MS = 3_000;

/** Loads the texts of all reasons, which no page needs until something is refused. It never fails. */
export const loadReasons = (): Promise<unknown> =>
  Promise.race([addWords('reasons').catch(() => undefined), new Promise((done) => setTimeout(done, TEXTS_PATIENCE_MS))]);

/** A refusal that is ready to be told. */
export async function refusalOf(problem: Problem): Promise<Refused> {
  if (problem.reason) await loadReasons();
  return new Refused(problem);
}

/** What an answer's body says is wrong. */
export async function read(body: unknown, status: number): Promise<Refused> {
  if (body && typeof body === 'object' && 'code' in body) return refusalOf(body as Problem);
  return new Refused({ code: status >= 500 ? 'internal' : 'not-found', status });
}

/** What went wrong, as a problem, whatever was thrown. */
export const problemOf = (error: unknown): Problem => (error instanceof Refused ? error.problem : { code: 'internal', status: 0, detail: String(error) });

/** What is said of a person's name and address wherever they are refused, by the last part of the pointer to them. */
const MEMBERS: Record<string, Key> = { name: 'form.name.link', email: 'form.email.wrong' };
const ofMember = ({ code, pointer }: Problem): Key | undefined => (code === 'rule-violated' ? MEMBERS[pointer?.split('/').pop() ?? ''] : undefined);

/** The text of a problem's reason, unless a value for it is missing. */
function ofReason({ code, reason, values }: Problem, variant = ''): string | undefined {
  // A page that has a more precise text gives the problem a code with a dot.
  if (code.includes('.')) return undefined;
  const text = sayIf(`reason.${reason}${variant}`, values) ?? sayIf(`reason.${reason}`, values);
  return text && /\{\w+\}/.test(text) ? undefined : text;
}

/** The text of a problem's code, if it has one. */
export const titleOf = ({ code, max, has }: Problem): string | undefined => sayIf(`problem.${code}`, { max: max ?? '', has: has ?? '' });

/** What a customer is told. The server's own sentence is in English and for programmers, so it is never that. */
export function told(problem: Problem): string {
  const member = ofMember(problem);
  return ofReason(problem) ?? (member ? say(member) : (titleOf(problem) ?? say(problem.status >= 400 && problem.status < 500 ? 'problem.refused' : 'problem.internal')));
}

/** The same as a heading and what follows it. A reason's first sentence says what is wrong, and the rest what to do. */
export function toldInParts(problem: Problem): [title: string, more: string | undefined] {
  const text = ofReason(problem);
  if (!text) return [told(problem), sayIf(`problem.${problem.code}.more`)];
  const [, title = text, more] = /^(.{12,}?)\.(?: (.+))?$/.exec(text) ?? [];
  return [title, more];
}

const fieldName = (pointer = '') => pointer.replace(/[#/_]+/g, ' ').replace(/\b\d+\b/g, (index) => String(Number(index) + 1)).trim();
/** What is wrong with each field, in English. Where that is in the JSON means nothing to somebody who filled in a form. */
export const fieldErrors = ({ errors = [] }: Problem): string[] =>
  errors.map(({ pointer, detail }) => [fieldName(pointer), detail?.replace(/ at line \d+ column \d+$/, '')].filter(Boolean).join(': '));

/** The server's own sentence, if staff's pages are in English. Of a malformed request, only what it says about a field is for them. */
export function plainDetail(problem: Problem): string | undefined {
  if (language() !== 'en' && STAFF_LANGUAGES.includes(language())) return undefined;
  if (problem.code !== 'malformed-request') return problem.detail;
  return problem.errors?.[0]?.pointer ? fieldErrors(problem)[0] : undefined;
}

/** What staff are told. Without a reason, the server's sentence says more than the code does. */
export const toldStaff = (problem: Problem): string => ofReason(problem, '#staff') ?? plainDetail(problem) ?? told(problem);

const LOST_REASONS = ['lost-sale', 'lost-sale-refunded', 'after-backup'] as const;
export type LostReason = (typeof LOST_REASONS)[number];
/** Why an order is not found, if a restore has lost it or may have. */
export const lostReason = (problem: Problem | undefined): LostReason | undefined => LOST_REASONS.find((reason) => reason === problem?.reason);

/** Whether repeating the request would only bring the same refusal, so that no page should do that by itself. */
export const isFinal = ({ status }: Problem): boolean => status >= 400 && status < 500 && status !== 408 && status !== 429;

/** Whether nothing can be sold at the moment, though things can be looked at. */
export const sellsNothing = (problem: Problem): boolean => ['no-leader', 'no-majority', 'outcome-unknown', 'unreachable'].includes(problem.code);
