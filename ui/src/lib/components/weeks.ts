//! A month as a calendar has it.
import { locale } from '$lib/i18n/format';

/** On which day weeks begin, 1 for Monday, which it is but where the visitor's language says otherwise. */
export function weeksBegin(): number {
  const theirs = new Intl.Locale(locale()) as Intl.Locale & { getWeekInfo?: () => { firstDay: number }; weekInfo?: { firstDay: number } };
  return (theirs.getWeekInfo?.() ?? theirs.weekInfo)?.firstDay ?? 1;
}

/** The days of a month such as `2026-12`, week by week; 0 for days of its neighbours. */
export function weeksOf(month: string, begins: number): number[][] {
  const first = new Date(`${month}-01T12:00:00Z`);
  const days = new Date(Date.UTC(first.getUTCFullYear(), first.getUTCMonth() + 1, 0)).getUTCDate();
  const before = (first.getUTCDay() - (begins % 7) + 7) % 7;
  const cells = [...Array<number>(before).fill(0), ...Array.from({ length: days }, (_, i) => i + 1)];
  while (cells.length % 7) cells.push(0);
  return Array.from({ length: cells.length / 7 }, (_, w) => cells.slice(w * 7, w * 7 + 7));
}
