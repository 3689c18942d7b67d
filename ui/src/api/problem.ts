//! Refusals: what the server says is wrong, in the visitor's words where there are some.
import { type Key, say, sayIf } from '../i18n/words.svelte';

export type NamedPlace = { id: string; label: string };
export type Problem = {
  code: string;
  status: number;
  detail?: string;
  reason?: string;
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
};

/** A request that was refused, or that no node answered. */
export class Refused extends Error {
  constructor(readonly problem: Problem) {
    super(problem.code);
  }
}

/** What an answer's body says is wrong. */
export function read(body: unknown, status: number): Refused {
  if (body && typeof body === 'object' && 'code' in body) return new Refused(body as Problem);
  return new Refused({ code: status >= 500 ? 'internal' : 'not-found', status });
}

/** What went wrong, as a problem, whatever was thrown. */
export const problemOf = (error: unknown): Problem => (error instanceof Refused ? error.problem : { code: 'internal', status: 0, detail: String(error) });

/** What is said of a person's name and address wherever they are refused, by the last part of the pointer to them. */
const MEMBERS: Record<string, Key> = { name: 'form.name.link', email: 'form.email.wrong' };
const ofMember = ({ code, pointer }: Problem): Key | undefined => (code === 'rule-violated' ? MEMBERS[pointer?.split('/').pop() ?? ''] : undefined);

/** What it is called. */
export function told(problem: Problem): string {
  if (problem.reason === 'quota-exceeded') return say('quota.exceeded');
  if (problem.reason === 'allowance-used') return say('allowance.used');
  if (problem.reason === 'companion-without-space') return say('companion.alone');
  if (problem.code === 'conflict' && problem.reason === 'resale-price') return say('resale.price');
  const member = ofMember(problem);
  return member ? say(member) : (sayIf(`problem.${problem.code}`, { max: problem.max ?? '', has: problem.has ?? '' }) ?? problem.detail ?? say('problem.internal'));
}

const LOST_REASONS = ['lost-sale', 'lost-sale-refunded', 'after-backup'] as const;
export type LostReason = (typeof LOST_REASONS)[number];
/** Why an order is not found, if a restore has lost it or may have. */
export const lostReason = (problem: Problem | undefined): LostReason | undefined => LOST_REASONS.find((reason) => reason === problem?.reason);

/** Whether nothing can be sold at the moment, though things can be looked at. */
export const sellsNothing = (problem: Problem): boolean => ['no-leader', 'no-majority', 'outcome-unknown', 'unreachable'].includes(problem.code);
