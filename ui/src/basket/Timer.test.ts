import { flushSync, mount, unmount } from 'svelte';
import { SvelteSet } from 'svelte/reactivity';
import { expect, test } from 'vitest';
import { loadWords } from '../i18n/words.svelte';
import type { TimedBasket } from './timed';
import Timer from './Timer.svelte';

test('screen readers are not left with the time of a hold that has ended', async () => {
  await loadWords('en');
  const deadlines = new SvelteSet([30_000, 200_000]);
  const basket = {
    clock: { until: Date.parse },
    get timed() {
      return [...deadlines].map((ms) => ({ expiresAt: new Date(ms).toISOString(), holdTimeMs: 30_000 }));
    },
  } as unknown as TimedBasket;
  const timer = mount(Timer, { target: document.body, props: { basket } });
  const said = () => (flushSync(), document.querySelector('[data-said]')?.textContent);
  expect(said()).toBe('30 seconds left');
  deadlines.delete(30_000);
  expect(said()).toBe('');
  await unmount(timer);
});
