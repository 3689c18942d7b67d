import { expect, test } from 'vitest';
import { bodyOf, deadlineOf, endOf, movedDeadline } from './deadline';

const [START, ZONE] = ['2030-07-01T17:30:00Z', 'Europe/Vienna'];

test('a reservation is kept until an hour before the show, or as long as is still possible', () => {
  expect(deadlineOf(START, ZONE, Date.parse('2030-06-01'))).toEqual({ by: 'start', minutes: 60, wall: '2030-07-01T18:30' });
  expect(deadlineOf(START, ZONE, Date.parse('2030-07-01T16:45:00Z')).minutes).toBe(30);
});

test('a fixed time is in the time zone of the venue', () => {
  const deadline = deadlineOf(START, ZONE, 0, { at: '2030-06-20T10:00:00Z' });
  expect([deadline.by, deadline.wall, bodyOf(deadline, ZONE)]).toEqual(['date', '2030-06-20T12:00', { until: '2030-06-20T10:00:00.000Z' }]);
});

test('an incomplete form has no end', () => {
  expect([endOf({ by: 'start', minutes: null, wall: '' }, START, ZONE), endOf({ by: 'date', minutes: 60, wall: '' }, START, ZONE)]).toEqual(['', '']);
  expect(endOf({ by: 'start', minutes: 90, wall: '' }, START, ZONE)).toBe('2030-07-01T16:00:00.000Z');
});

test('a deadline moves with its reservation, but not into the past', () => {
  const [old, to] = [{ startsAt: '2030-07-08T17:30:00Z', at: '2030-07-06T10:00:00Z' }, { startsAt: START, zone: ZONE }];
  expect(movedDeadline(old, to, 0)).toMatchObject({ by: 'date', wall: '2030-06-29T12:00' });
  expect(movedDeadline(old, to, Date.parse('2030-06-30'))).toMatchObject({ by: 'start', minutes: 60 });
});
