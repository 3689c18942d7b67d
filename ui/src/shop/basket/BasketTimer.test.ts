import { flushSync, mount, unmount } from 'svelte';
import { SvelteSet } from 'svelte/reactivity';
import { expect, test, vi } from 'vitest';
import { loadWords } from '$lib/i18n/words.svelte';
import type { TimedBasket } from '$domain/basket/hold-deadlines';
import BasketTimer from './BasketTimer.svelte';

test('screen readers are not left with the time of a hold that has ended', async () => {
  await loadWords('en');
  const deadlines = new SvelteSet([30_000, 200_000]);
  const basket = {
    clock: { until: Date.parse },
    get timed() {
      return [...deadlines].map((ms) => ({ expiresAt: new Date(ms).toISOString(), holdTimeMs: 30_000 }));
    },
  } as unknown as TimedBasket;
  const timer = mount(BasketTimer, { target: document.body, props: { basket } });
  const said = () => (flushSync(), document.querySelector('[data-said]')?.textContent);
  expect(said()).toBe('30 seconds left');
  deadlines.delete(30_000);
  expect(said()).toBe('');
  await unmount(timer);
});

test('more time is not offered again once the hold has lasted as long as it may', async () => {
  await loadWords('en');
  const basket = {
    clock: { until: Date.parse },
    timed: [{ expiresAt: new Date(60_000).toISOString(), holdTimeMs: 300_000, canExtend: true, hasSeats: true }],
    extend: () => Promise.resolve({ code: 'conflict', status: 409, reason: 'no-extension-left' }),
  } as unknown as TimedBasket;
  const timer = mount(BasketTimer, { target: document.body, props: { basket, mayWarn: false } });
  const buttons = () => (flushSync(), [...document.querySelectorAll('button')]);
  const labels = () => buttons().map(({ textContent }) => textContent.trim());
  expect(labels()).toEqual(['Get more time', 'Yes, hold my seats']);
  buttons()[0]?.click();
  await vi.waitFor(() => expect(labels()).toEqual(['Carry on']));
  await unmount(timer);
});
