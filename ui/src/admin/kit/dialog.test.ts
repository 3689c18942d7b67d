import { type ComponentProps, createRawSnippet, flushSync, mount, unmount } from 'svelte';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { type Problem, Refused } from '$lib/api/problem';
import { loadWords } from '$lib/i18n/words.svelte';
import ActionDialog from './ActionDialog.svelte';

let dialog: ReturnType<typeof mount>;
beforeAll(() => loadWords('en'));
afterEach(() => unmount(dialog));

/** Every request of this dialog fails with `status`. */
function open(status: number, more: Partial<ComponentProps<typeof ActionDialog>> = {}) {
  const request = { amount: 1 };
  const keys: (string | undefined)[] = [];
  async function run(headers: Record<string, string>): Promise<void> {
    keys.push(headers['Idempotency-Key']);
    throw new Refused({ code: 'internal', status });
  }
  const children = createRawSnippet(() => ({ render: () => '<p></p>' }));
  const props = { title: 'Pay?', does: 'Pay', request, run, children, onno: () => undefined, ...more };
  dialog = mount(ActionDialog, { target: document.body, props });
  flushSync();
  return { request, keys };
}
function press(): Promise<void> {
  document.querySelector('form')?.dispatchEvent(new Event('submit', { cancelable: true }));
  return new Promise((resolve) => setTimeout(resolve));
}

test.each([0, 503])('the key is kept after status %i, which leaves the outcome open', async (status) => {
  const { keys } = open(status);
  await press();
  expect(document.querySelector('dialog [role=alert]')).not.toBeNull();
  await press();
  expect(keys).toEqual([expect.any(String), keys[0]]);
});

test('a changed request gets a new key, and keeps that', async () => {
  const { request, keys } = open(0);
  await press();
  request.amount = 2;
  await press();
  await press();
  expect(keys.map((key) => keys.indexOf(key))).toEqual([0, 1, 1]);
});

test('a refusal renews the key, because the server would repeat it', async () => {
  const { keys } = open(409);
  await press();
  await press();
  expect(new Set(keys).size).toBe(2);
});

test('a double click sends one request', async () => {
  const { keys } = open(409);
  await Promise.all([press(), press()]);
  expect(keys).toHaveLength(1);
});

test('nothing is sent until it is ready', async () => {
  const { keys } = open(0, { ready: false });
  await press();
  expect(keys).toEqual([]);
});

test('a dialog can put a refusal in its own words', async () => {
  const refusal = createRawSnippet<[Problem]>((problem) => ({
    render: () => `<p role="alert">${problem().status}</p>`,
  }));
  open(412, { refusal });
  await press();
  expect([...document.querySelectorAll('[role=alert]')].map((alert) => alert.textContent)).toEqual(['412']);
});
