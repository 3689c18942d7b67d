import { flushSync, mount, unmount } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { Refused } from '$lib/api/problem';
import { loadWords } from '$lib/i18n/words.svelte';
import Probe from './Probe.test.svelte';
import { Query } from './query.svelte';

type Asked = { input: string; signal: AbortSignal; resolve: (value: string) => void; reject: (error: unknown) => void };
let close: () => unknown;

beforeAll(() => loadWords('en'));
beforeEach(() => void vi.useFakeTimers());
afterEach(async () => {
  await close();
  vi.useRealTimers();
});

const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);
const shown = () => document.querySelector('output')?.textContent;

function open(options?: ConstructorParameters<typeof Query<string, string>>[2]) {
  const inputs = new SvelteMap<'now', string | undefined>([['now', 'a']]);
  const asked: Asked[] = [];
  const read = (input: string, signal: AbortSignal) =>
    new Promise<string>((resolve, reject) => asked.push({ input, signal, resolve, reject }));
  let query!: Query<string, string>;
  const create = () => (query = new Query(() => inputs.get('now'), read, options));
  const probe = mount(Probe, { target: document.body, props: { create } });
  close = () => ((close = () => undefined), unmount(probe));
  flushSync();
  return {
    query,
    asked,
    inputs,
    enter: (input?: string) => flushSync(() => inputs.set('now', input)),
    answer: (n: number, value: string) => (asked[n]?.resolve(value), pass()),
    refuse: (n: number) => (asked[n]?.reject(new Refused({ code: 'unreachable', status: 0 })), pass()),
  };
}

test('a skeleton gives way to the value', async () => {
  const { answer } = open();
  expect(document.querySelector('.skeleton')).not.toBeNull();
  await answer(0, 'A');
  expect([shown(), document.querySelector('.skeleton')]).toEqual(['A', null]);
});

test('late answers and late refusals are dropped', async () => {
  const onvalue = vi.fn();
  const { query, asked, enter, answer, refuse } = open({ onvalue });
  enter('b');
  enter('c');
  await answer(2, 'C');
  await answer(0, 'A');
  await refuse(1);
  expect([shown(), query.problem, onvalue.mock.calls]).toEqual(['C', undefined, [['C']]]);
  expect(asked.map(({ signal }) => signal.aborted)).toEqual([true, true, false]);
});

test('the value stays for a new input, but is at once no longer current', async () => {
  const { query, inputs, answer } = open({ waitMs: 100 });
  await answer(0, 'A');
  inputs.set('now', 'b');
  expect([query.value, query.current, query.isCurrent]).toEqual(['A', undefined, false]);
  await pass(100);
  await answer(1, 'B');
  expect(query.current).toBe('B');
});

test('typing is read after a pause, and the answer under way no longer counts', async () => {
  const { query, asked, enter, answer } = open({ waitMs: 100 });
  enter('b');
  await answer(0, 'A');
  await pass(99);
  enter('c');
  await pass(100);
  expect([asked.map(({ input }) => input), query.value]).toEqual([['a', 'c'], undefined]);
});

test('without an input there is no request and no value', async () => {
  const { query, asked, enter, answer } = open();
  await answer(0, 'A');
  enter('b');
  enter(undefined);
  await answer(1, 'B');
  expect([asked.length, query.value, query.isLoading, query.isCurrent]).toEqual([2, undefined, false, false]);
});

test('a refusal hides the answer for an older input, and can be tried again', async () => {
  const { asked, enter, answer, refuse } = open();
  await answer(0, 'A');
  enter('b');
  await refuse(1);
  expect(shown()).toBeUndefined();
  document.querySelector<HTMLElement>('[role=alert] button')?.click();
  await answer(2, 'B');
  expect([asked[2]?.input, shown(), document.querySelector('[role=alert]')]).toEqual(['b', 'B', null]);
});

test('polling waits for the answer, keeps the value when it fails, and can pause', async () => {
  let isPaused = false;
  const { query, asked, answer, refuse } = open({ everyMs: 100, isPaused: () => isPaused });
  await pass(250);
  expect(asked).toHaveLength(1);
  await answer(0, 'A');
  await pass(50);
  await refuse(1);
  expect([shown(), query.problem?.code]).toEqual(['A', 'unreachable']);
  isPaused = true;
  await pass(500);
  expect(asked).toHaveLength(2);
});

test('a read that began before a write does not undo it', async () => {
  const { query, answer } = open();
  query.set('written');
  await answer(0, 'older');
  expect([shown(), query.isLoading]).toEqual(['written', false]);
});

test('nothing is read or taken after the component has gone', async () => {
  const onvalue = vi.fn();
  const { query, asked, enter, answer } = open({ waitMs: 100, everyMs: 100, onvalue });
  enter('b');
  await close();
  await answer(0, 'A');
  await query.reload();
  await pass(1_000);
  expect([asked.length, onvalue.mock.calls]).toEqual([1, []]);
});

test('a reload that is overtaken resolves once the newer answer is there', async () => {
  const { query, answer } = open();
  const seen = query.reload().then(() => query.value);
  void query.reload();
  await answer(1, 'older');
  await answer(2, 'newer');
  expect(await seen).toBe('newer');
});
