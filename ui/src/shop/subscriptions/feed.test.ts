import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Refused } from '$lib/api/problem';
import type { Socket, Status } from '$domain/live-seats/feed';
import { frame } from '$domain/live-seats/frames-for-tests';
import { READ_EVERY_MS, SeasonFeed } from './feed';

let sent: unknown[];
let asked: number[];
let shown: number[];
let status: Status;
let fails: boolean;
let socket: Socket;
let feed: SeasonFeed;
const says = (data: object) =>
  (socket.onmessage as (event: object) => void)({ data: data instanceof ArrayBuffer ? data : JSON.stringify(data) });

beforeEach(() => {
  vi.useFakeTimers();
  [sent, asked, shown, fails] = [[], [], [], false];
  socket = { send: (text: string) => sent.push(JSON.parse(text)), close: () => undefined } as unknown as Socket;
  feed = new SeasonFeed(['a', 'b'], {
    open: () => socket,
    snapshot(index) {
      asked.push(index);
      return fails ? Promise.reject(new Error()) : Promise.resolve({ index, epoch: 1, states: new Uint8Array() });
    },
    onSnapshot: ({ index }) => shown.push(index),
    onFrame: () => undefined,
    onStatus: (now) => (status = now),
  });
  feed.start();
  (socket.onopen as () => void)();
  says({ subscribed: { index: 5, epoch: 1 } });
});
afterEach(() => {
  feed.stop();
  vi.useRealTimers();
});

test('it listens to every date, and reads once for all changes that came while it rested', async () => {
  expect(sent).toEqual([{ subscribe: { showtime: 'a' } }, { subscribe: { showtime: 'b' } }]);
  says(frame(5, 9, []));
  says(frame(5, 7, []));
  await vi.advanceTimersByTimeAsync(0);
  expect([shown, status]).toEqual([[5], 'live']);
  await vi.advanceTimersByTimeAsync(5 * READ_EVERY_MS);
  expect(shown).toEqual([5, 9]);
});

test('a read that fails is repeated, and the plan is marked as stale meanwhile', async () => {
  await vi.advanceTimersByTimeAsync(READ_EVERY_MS);
  fails = true;
  says(frame(5, 6, []));
  await vi.advanceTimersByTimeAsync(0);
  expect(status).toBe('stale');
  fails = false;
  await vi.advanceTimersByTimeAsync(READ_EVERY_MS);
  expect([asked, status]).toEqual([[5, 6, 6], 'live']);
});

test.each([
  ['its seats are refused', { subscribed: { index: 5, epoch: 1 } }],
  ['its dates are refused too', { error: { code: 'not-found' } }],
])('the page is told that a subscription is gone when %s', async (_, message) => {
  feed.stop();
  const onGone = vi.fn();
  feed = new SeasonFeed(['a'], {
    open: () => socket,
    snapshot: () => Promise.reject(new Refused({ code: 'not-found', status: 404 })),
    onSnapshot: () => undefined,
    onFrame: () => undefined,
    onStatus: () => undefined,
    onGone,
  });
  feed.start();
  says(message);
  await vi.advanceTimersByTimeAsync(10 * READ_EVERY_MS);
  expect(onGone).toHaveBeenCalledOnce();
});
