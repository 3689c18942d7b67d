//! The usual periods of a report. Days are written as `2027-03-28`, and weeks begin on Monday.
import { addDays } from '$admin/kit/time/wall';

export const mondayOf = (day: string): string => addDays(day, -((new Date(day).getUTCDay() + 6) % 7));
const firstOf = (day: string): string => `${day.slice(0, 8)}01`;
export const month = (day: string) => ({ from: firstOf(day), until: addDays(firstOf(addDays(firstOf(day), 31)), -1) });
const week = (day: string) => ({ from: mondayOf(day), until: addDays(mondayOf(day), 6) });
const year = (number: number) => ({ from: `${number}-01-01`, until: `${number}-12-31` });

export function periods(today: string) {
  const [yesterday, thisYear] = [addDays(today, -1), Number(today.slice(0, 4))];
  return [
    { name: 'all', from: '', until: '' },
    { name: 'today', from: today, until: today },
    { name: 'yesterday', from: yesterday, until: yesterday },
    { name: 'week', ...week(today) },
    { name: 'last-week', ...week(addDays(today, -7)) },
    { name: 'month', ...month(today) },
    { name: 'last-month', ...month(addDays(firstOf(today), -1)) },
    { name: 'year', ...year(thisYear) },
    { name: 'last-year', ...year(thisYear - 1) },
  ] as const;
}
