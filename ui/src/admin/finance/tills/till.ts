//! A till session: its totals, what the next one starts from, and what must be filled in to close it.
import type { Schemas } from '$lib/api/client';
import { amountOf } from '$admin/kit/money/amounts';

export type Till = Schemas['Till'];
export type Drawer = Schemas['Drawer'];
export type Closing = NonNullable<Till['closing']>;

const UNUSED = { received: 0, received_count: 0, paid_out: 0, paid_out_count: 0 };

export const byMethod = (till: Pick<Till, 'methods'>, method: string): typeof UNUSED => till.methods.find((one) => one.method === method) ?? UNUSED;
export const net = ({ received, paid_out }: { received: number; paid_out: number }): number => received - paid_out;
export const takings = (till: Pick<Till, 'methods'>): number => till.methods.reduce((sum, one) => sum + net(one), 0);
export const cardDifference = (till: Pick<Till, 'methods'>, terminal: number): number => terminal - net(byMethod(till, 'card'));

/** The server ignores the case of ASCII letters only. */
const deskKey = (name: string): string => name.trim().replace(/[A-Z]/g, (letter) => letter.toLowerCase());
export const atDesk = <T extends { desk: string }>(all: T[], desk: string): T[] => all.filter((one) => deskKey(one.desk) === deskKey(desk));

/** The newest closed session at a desk that nobody is using. Both lists are newest first. */
export const suggested = <T extends { desk: string }>(closed: T[], open: T[]): T | undefined => closed.find(({ desk }) => !atDesk(open, desk).length);

/** The fields of the second step of closing, as they were typed. */
export type Entered = { reason: string; terminal: string; cardReason?: string; stays: string };
export type Gap = 'reason' | 'terminal' | 'card_reason' | 'stays';

/** What was entered as amounts, and the first field that still needs attention. */
export function check(till: Pick<Till, 'currency' | 'expected_cash' | 'methods'>, cash: number, entered: Entered) {
  const difference = cash - till.expected_cash;
  const reason = difference ? entered.reason.trim() : '';
  const terminal = amountOf(entered.terminal, till.currency);
  const cardsDiffer = terminal !== undefined && cardDifference(till, terminal) !== 0;
  const card_reason = (cardsDiffer && entered.cardReason?.trim()) || undefined;
  const stays = entered.stays.trim() ? amountOf(entered.stays, till.currency) : 0;
  const gaps: [Gap, boolean][] = [
    ['reason', !!difference && !reason],
    ['terminal', !!entered.terminal.trim() && terminal === undefined],
    ['card_reason', cardsDiffer && !card_reason],
    ['stays', stays === undefined || stays > cash],
  ];
  return { difference, reason, terminal, card_reason, stays: stays ?? 0, gap: gaps.find(([, missing]) => missing)?.[0] };
}
