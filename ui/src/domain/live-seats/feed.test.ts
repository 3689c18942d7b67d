//! The feed leaves nothing out, applies nothing twice, and begins anew wherever it must.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Refused } from '$lib/api/problem';
import { Feed, type Socket, type Status } from './feed';
import type { Frame, Snapshot } from './wire';
import { frame } from './frames-for-tests';

class Fake implements Socket {
  onopen: unknown;
  onmessage: unknown;
  onclose: unknown;
  binaryType = '';
  sent: string[] = [];
  send(text: string): void {
    this.sent.push(text);
  }
  close(): void {
    (this.onclose as () => void)();
  }
  says(data: unknown): void {
    (this.onmessage as (of: { data: unknown }) => void)({ data: data instanceof ArrayBuffer ? data : JSON.stringify(data) });
  }
}

let sockets: Fake[];
let frames: number[];
let statuses: Status[];
let asked: number[];
let snapshots: Snapshot[];
let gone: number;
let answer: (index: number) => Promise<Snapshot>;
let feed: Feed;
const at = (index: number, epoch = 1): Snapshot => ({ index, epoch, states: new Uint8Array(4) });

beforeEach(() => {
  vi.useFakeTimers();
  [sockets, frames, statuses, asked, snapshots, gone] = [[], [], [], [], [], 0];
  answer = (index) => Promise.resolve(at(index));
  // Most tests are about the snapshots that follow a subscription.
  start(Promise.reject(new Error('unreachable')));
});
/** Starts a feed whose read beside the first socket has this answer. */
function start(first: Promise<Snapshot>): void {
  let reads = 0;
  feed = new Feed('sht_1', {
    open: () => {
      const socket = new Fake();
      sockets.push(socket);
      return socket;
    },
    snapshot: (index) => {
      if (!reads++) return first;
      asked.push(index);
      return answer(index);
    },
    onSnapshot: (s) => void snapshots.push(s),
    onFrame: (f: Frame) => void frames.push(f.to),
    onStatus: (s) => void statuses.push(s),
    onGone: () => void (gone += 1),
  });
  feed.start();
}
afterEach(() => {
  feed.stop();
  vi.useRealTimers();
});
const settle = () => vi.advanceTimersByTimeAsync(0);
const opens = async () => {
  (sockets.at(-1)?.onopen as () => void)();
  await settle();
};
const restart = (first: Promise<Snapshot>) => {
  feed.stop();
  sockets = [];
  start(first);
};
const subscribed = async (index: number, epoch = 1) => {
  await opens();
  sockets.at(-1)?.says({ subscribed: { index, epoch } });
  await settle();
};

test('it reads the snapshot while the socket opens, and subscribes from its index', async () => {
  let done: (s: Snapshot) => void = () => undefined;
  restart(new Promise((resolve) => (done = resolve)));
  await opens();
  expect(sockets[0]?.sent).toEqual([]);
  done(at(7));
  await settle();
  expect(sockets[0]?.sent).toEqual([JSON.stringify({ subscribe: { showtime: 'sht_1', from_index: 7 } })]);
  expect([snapshots.length, statuses.at(-1)]).toEqual([1, 'connecting']);
  sockets[0]?.says({ subscribed: { index: 7, epoch: 1 } });
  sockets[0]?.says(frame(7, 9, []));
  expect([asked, frames, statuses.at(-1)]).toEqual([[], [9], 'live']);
});

test('a socket that closed while the first snapshot was on its way is not used', async () => {
  let done: (s: Snapshot) => void = () => undefined;
  restart(new Promise((resolve) => (done = resolve)));
  await opens();
  sockets[0]?.close();
  done(at(7));
  await vi.advanceTimersByTimeAsync(1_000);
  await subscribed(7);
  expect([sockets.map(({ sent }) => sent.length), asked, statuses.at(-1)]).toEqual([[0, 1], [], 'live']);
});

test('a heartbeat before the subscription does not skip the frames that the node repeats', async () => {
  restart(Promise.resolve(at(7)));
  await opens();
  sockets[0]?.says({ heartbeat: 9 });
  sockets[0]?.says({ subscribed: { index: 7, epoch: 1 } });
  sockets[0]?.says(frame(7, 9, []));
  expect(frames).toEqual([9]);
});

test('if the first read fails, it subscribes, then reads the snapshot at the index it was told', async () => {
  await subscribed(10);
  expect(JSON.parse(sockets[0]?.sent[0] ?? '')).toEqual({ subscribe: { showtime: 'sht_1' } });
  expect([asked, feed.index, statuses.at(-1)]).toEqual([[10], 10, 'live']);
});

test('a showtime that was removed is told once, and nothing is tried again', async () => {
  await subscribed(10);
  sockets[0]?.says({ resync: { showtime: 'sht_1' } });
  sockets[0]?.says({ error: { code: 'not-found', showtime: 'sht_1' } });
  await vi.advanceTimersByTimeAsync(60_000);
  expect([gone, sockets.length]).toEqual([1, 1]);
});

test('frames that come while the snapshot is on its way are applied after it, old ones dropped', async () => {
  let done: (s: Snapshot) => void = () => undefined;
  answer = () => new Promise((resolve) => (done = resolve));
  await subscribed(10);
  for (const [from, to] of [[9, 10], [10, 12], [12, 13]]) sockets[0]?.says(frame(from as number, to as number, []));
  done(at(11));
  await settle();
  expect([frames, feed.index]).toEqual([[12, 13], 13]);
});

test('a gap or another epoch begins anew', async () => {
  await subscribed(10);
  sockets[0]?.says(frame(11, 12, []));
  await settle();
  expect([asked, frames, feed.index]).toEqual([[10, 12], [], 12]);
  answer = (index) => Promise.resolve(at(index, 2));
  sockets[0]?.says(frame(12, 13, [], [], 2));
  await settle();
  expect([feed.index, snapshots.length]).toEqual([13, 3]);
});

test('a heartbeat moves the index on, and silence ends the socket', async () => {
  await subscribed(10);
  sockets[0]?.says({ heartbeat: 15 });
  sockets[0]?.says(frame(14, 16, []));
  expect([frames, asked]).toEqual([[16], [10]]);
  await vi.advanceTimersByTimeAsync(26_000);
  expect(sockets.length).toBeGreaterThan(1);
});

test('after a break it goes on from where it was, and reads anew only what the server left out', async () => {
  const breaks = async () => {
    await vi.advanceTimersByTimeAsync(10_000);
    sockets.at(-1)?.close();
    await vi.advanceTimersByTimeAsync(1_000);
  };
  await subscribed(10);
  sockets[0]?.says(frame(10, 12, []));
  await breaks();
  await subscribed(12);
  expect(JSON.parse(sockets[1]?.sent[0] ?? '')).toEqual({ subscribe: { showtime: 'sht_1', from_index: 12 } });
  sockets[1]?.says(frame(12, 13, []));
  expect([asked, frames, statuses.at(-1)]).toEqual([[10], [12, 13], 'live']);
  // Too much happened, or the cluster was restored from a backup.
  await breaks();
  sockets[2]?.says({ resync: { showtime: 'sht_1' } });
  await subscribed(13);
  expect(asked).toEqual([10, 13]);
  await breaks();
  await subscribed(5, 2);
  expect([asked, statuses.at(-1)]).toEqual([[10, 13, 5], 'live']);
});

test('a snapshot from before the break is read again', async () => {
  const answers: ((s: Snapshot) => void)[] = [];
  answer = () => new Promise((resolve) => answers.push(resolve));
  await subscribed(10);
  sockets[0]?.close();
  await vi.advanceTimersByTimeAsync(1_000);
  await subscribed(20);
  expect(JSON.parse(sockets[1]?.sent[0] ?? '')).toEqual({ subscribe: { showtime: 'sht_1' } });
  answers[0]?.(at(11));
  await settle();
  answers[1]?.(at(20));
  await settle();
  expect([asked, snapshots.map((s) => s.index), statuses.at(-1)]).toEqual([[10, 20], [20], 'live']);
});

test('bytes that cannot be read end the socket', async () => {
  await subscribed(10);
  sockets[0]?.says(new ArrayBuffer(3));
  await vi.advanceTimersByTimeAsync(1_000);
  expect(sockets.length).toBe(2);
});

test('after three failures it asks every few seconds, until a socket is good again', async () => {
  for (let i = 0; i < 3; i++) {
    sockets.at(-1)?.close();
    await vi.advanceTimersByTimeAsync(2_000);
  }
  expect(statuses).toContain('polling');
  expect(asked.length).toBeGreaterThan(0);
  await subscribed(40);
  const before = asked.length;
  await vi.advanceTimersByTimeAsync(9_000);
  expect([statuses.at(-1), asked.length]).toEqual(['live', before]);
});

test.each(['an answer', 'a failure'])('%s after the end is told to nobody', async (what) => {
  let now = () => {};
  answer = () => new Promise((done, fail) => (now = () => (what === 'an answer' ? done(at(5)) : fail(new Error(what)))));
  await subscribed(5);
  feed.stop();
  const [told, read] = [statuses.length, asked.length];
  now();
  await vi.advanceTimersByTimeAsync(60_000);
  expect([statuses.length, asked.length, snapshots]).toEqual([told, read, []]);
});

test.each([[404, 1], [429, 0], [500, 0]])('seats that are answered with %i again and again end the feed %i times', async (status, ends) => {
  answer = () => Promise.reject(new Refused({ code: 'refused', status }));
  await subscribed(10);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(gone).toBe(ends);
  expect(asked.length > 3).toBe(!ends);
});

test('one refusal, as from a node that lags, does not end the feed', async () => {
  answer = () => Promise.reject(new Refused({ code: 'not-found', status: 404 }));
  await subscribed(10);
  answer = (index) => Promise.resolve(at(index));
  await vi.advanceTimersByTimeAsync(3_000);
  expect([gone, statuses.at(-1)]).toEqual([0, 'live']);
});
