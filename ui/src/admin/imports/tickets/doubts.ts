// Lines that may be tickets from an earlier import, and what staff have said about them.
import type { Schemas } from '$lib/api/client';
import { grouped } from './shows';

/** `earlier` describes the imported tickets that the line may be. */
export type Doubt = { line: number; earlier: string[]; isNew?: boolean };
/** An answered line is no longer among the findings, so it is kept here. `rest` answers those that were cut off. */
export type DoubtAnswers = { lines: Doubt[]; rest?: boolean };

export const isDoubt = ({ why }: Schemas['ImportFinding']): boolean => why === 'maybe_known';

export function doubtsIn(findings: Schemas['ImportFinding'][], answers: DoubtAnswers): Doubt[] {
  const open = [...grouped(findings.filter(isDoubt), ({ line }) => String(line)).values()].map((same): Doubt => ({
    line: same[0].line,
    earlier: [...new Set(same.map(({ says }) => says))],
  }));
  const byLine = new Map([...open, ...answers.lines].map((doubt) => [doubt.line, doubt]));
  return [...byLine.values()].sort((a, b) => a.line - b.line);
}

export const withAnswer = (answers: DoubtAnswers, doubt: Doubt, isNew: boolean): DoubtAnswers => ({
  ...answers,
  lines: [...answers.lines.filter(({ line }) => line !== doubt.line), { ...doubt, isNew }],
});

export const answerForAll = (doubts: Doubt[], isNew: boolean): DoubtAnswers => ({
  lines: doubts.map((doubt) => ({ ...doubt, isNew })),
  rest: isNew,
});

/** Gives each ticket the answer for its line. */
export function answered(tickets: Schemas['OldTicket'][], { lines, rest }: DoubtAnswers): Schemas['OldTicket'][] {
  const own = new Map(lines.map((doubt) => [doubt.line, doubt]));
  return tickets.map((ticket) => {
    const doubt = own.get(ticket.line);
    const is_new = doubt?.isNew ?? rest;
    return is_new === undefined ? ticket : { ...ticket, is_new, same_as: doubt?.earlier ?? [] };
  });
}
