//! Tables that have a line for each row of the hall, with its seats as `1-24` or `1–10, 13–24`, become those with a line for each seat.
import { PLAN_PLACES_MAX } from '$admin/kit/limits';
import type { Line } from '$admin/shared/spreadsheets/table';

/** More seats has no row, and no plan: whatever goes on after that is refused by the server. */
const ROW_MAX = 500;
const RANGE = /^(\d{1,4})(?:\s*(?:[-–—]|bis|to)\s*(\d{1,4}))?$/i;

/** The numbers of several seats; nothing if it is one seat, also where that is written `1,0`. */
export function seatsOf(text: string): string[] | undefined {
  const parts = text.split(/\s*[,;+]\s*/);
  if (/^\d+([.,]\d+)?$/.test(text) || parts.some((part) => !RANGE.test(part))) return undefined;
  const seats: string[] = [];
  for (const part of parts) {
    const [, first = '', last = first] = RANGE.exec(part) ?? [];
    const [from, to] = [Number(first), Number(last)];
    if (Math.abs(to - from) >= ROW_MAX) return undefined;
    for (let number = from; from <= to ? number <= to : number >= to; number += from <= to ? 1 : -1) seats.push(String(number));
  }
  return seats;
}

/** Lines with one seat each, whose numbers are in the field `at`. They keep the number of the line that they come from. */
export function seatBySeat(lines: Line[], at: number): Line[] {
  const all: Line[] = [];
  for (const line of lines) {
    const seats = all.length <= PLAN_PLACES_MAX ? seatsOf(line.cells[at] ?? '') : undefined;
    if (seats) for (const seat of seats) all.push({ ...line, cells: line.cells.map((cell, i) => (i === at ? seat : cell)) });
    else all.push(line);
  }
  return all;
}
