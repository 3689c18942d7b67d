//! The running time is only given if it is true of every date.
import { expect, test } from 'vitest';
import { runningTime } from './length';

const until = (...ends: string[]) => runningTime(ends.map((end) => ({ starts_at: '2027-01-08T19:00Z', ...(end ? { ends_at: `2027-01-${end}Z` } : {}) })), 'en');

test('hours and minutes', () => expect([until('08T21:30', '08T21:30'), until('08T21:00'), until('08T19:45')]).toEqual(['2 hr 30 min', '2 hr', '45 min']));
test('nothing if it is unknown, varies or spans days', () => expect([until(), until(''), until('08T21:30', ''), until('08T21:30', '08T21:00'), until('10T22:00')]).toEqual(['', '', '', '', '']));
