import { afterEach, expect, test, vi } from 'vitest';
import { bytes, client, given } from './client';

afterEach(() => vi.unstubAllGlobals().useRealTimers());

/** A request that is never answered. It fails as in WebKit, whose error does not say that the time ran out. */
const silence = (signal: AbortSignal) => new Promise<Response>((_, fail) => {
  const abort = () => fail(new DOMException('Fetch is aborted', 'AbortError'));
  if (signal.aborted) abort();
  signal.addEventListener('abort', abort);
});

test('a page sees its own write, even from a node that lags', async () => {
  const asked: (string | null)[] = [];
  let applied = 5;
  vi.stubGlobal('fetch', async (_: string, { method, headers }: { method: string; headers: Headers }) => {
    if (method !== 'GET') return Response.json({ title: 'New' }, { headers: { 'x-log-index': '9' } });
    asked.push(headers.get('x-min-log-index'));
    applied = Math.max(applied, Number(asked.at(-1)));
    return Response.json({ title: applied < 9 ? 'Old' : 'New' }, { headers: { 'x-log-index': String(applied) } });
  });
  const params = { path: { event: 'evt_1' } };
  const title = async () => (await given(client.GET('/api/v1/events/{event}', { params }))).title;
  expect(await title()).toBe('Old');
  await given(client.PATCH('/api/v1/events/{event}', { params, body: { title: 'New' } }));
  expect([await title(), await title()]).toEqual(['New', 'New']);
  expect(asked).toEqual([null, '9', null]);
});

test('after a silence, the connections to the lost machine are closed and the request is repeated with its key', async () => {
  vi.useFakeTimers();
  let silentConnections = 6;
  const keys: (string | null)[] = [];
  vi.stubGlobal('fetch', async (_: string, { headers, signal }: { headers?: Headers; signal: AbortSignal }) => {
    if (headers) keys.push(headers.get('idempotency-key'));
    if (silentConnections-- > 0) return silence(signal);
    return Response.json({ title: 'New' });
  });
  const answer = given(client.PATCH('/api/v1/events/{event}', { params: { path: { event: 'evt_1' } }, body: { title: 'New' } }));
  await vi.runAllTimersAsync();
  await answer;
  expect(keys).toEqual([expect.any(String), keys[0]]);
});

test('a request that the page cancels is not repeated and closes no connections', async () => {
  const fetch = vi.fn((_: string, { signal }: { signal: AbortSignal }) => silence(signal));
  vi.stubGlobal('fetch', fetch);
  const controller = new AbortController();
  const answer = bytes('/api/v1/events', {}, controller.signal);
  controller.abort();
  await expect(answer).rejects.toThrow('aborted');
  expect(fetch).toHaveBeenCalledOnce();
});

test.each(['reports?by=method', 'months/2019-03/download?language=en', 'orders.csv', 'customer-counts?visits=3', 'customers?coming_days=7', 'customer-export?format=xlsx', 'organizations/org_1/export'])('%s is asked for once, although it takes most of a minute', async (path) => {
  vi.useFakeTimers();
  const slow = () => new Promise<Response>((done) => setTimeout(() => done(new Response('all')), 50_000));
  const fetch = vi.fn((_: string, { signal }: { signal: AbortSignal }) => Promise.race([slow(), silence(signal)]));
  vi.stubGlobal('fetch', fetch);
  const answer = bytes(`/api/v1/${path}`, {});
  await vi.advanceTimersByTimeAsync(50_000);
  expect(await (await answer).text()).toBe('all');
  expect(fetch).toHaveBeenCalledOnce();
});

test('a large upload gets the time that it takes on a slow line', async () => {
  vi.stubGlobal('fetch', async () => Response.json({}));
  const timeout = vi.spyOn(globalThis, 'setTimeout');
  const params = { path: { event: 'evt_1' } };
  for (const title of ['New', 'x'.repeat(4 * 1024 * 1024)]) await client.PATCH('/api/v1/events/{event}', { params, body: { title } });
  expect(timeout.mock.calls.map(([, ms]) => ms)).toEqual([8_000, 60_000 + 256_000]);
  timeout.mockRestore();
});
