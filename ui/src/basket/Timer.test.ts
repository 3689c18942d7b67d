import { flushSync, mount, unmount } from 'svelte';
import { SvelteSet } from 'svelte/reactivity';
import { expect, test } from 'vitest';
import { loadWords } from '../i18n/words.svelte';
import type { BasketContents } from './contents.svelte';
import Timer from './Timer.svelte';

test('screen readers are not left with the time of a hold that has ended', async () => {
  await loadWords('en');
  const deadlines = new SvelteSet([30_000, 200_000]);
  const contents = {
    clock: { until: Date.parse },
    get lines() {
      return [...deadlines].map((ms) => ({ isActive: true, hold: { expires_at: new Date(ms).toISOString() } }));
    },
  } as unknown as BasketContents;
  const timer = mount(Timer, { target: document.body, props: { contents, lapsed: [] } });
  const said = () => (flushSync(), document.querySelector('[data-said]')?.textContent);
  expect(said()).toBe('30 seconds left');
  deadlines.delete(30_000);
  expect(said()).toBe('');
  await unmount(timer);
});
