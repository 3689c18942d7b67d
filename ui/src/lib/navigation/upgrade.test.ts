import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { visit } from '$lib/api/storage';
import { go, leaveTo } from './router.svelte';
import { reloadIfUpgraded } from './upgrade';

const page = (build: string) => `<script type="module" crossorigin src="/assets/index-${build}.js"></script>`;
const serve = (build: string) => vi.stubGlobal('fetch', async () => new Response(page(build)));

beforeEach(() => {
  vi.spyOn(location, 'reload').mockReturnValue();
  vi.spyOn(location, 'assign').mockReturnValue();
  vi.spyOn(document.head, 'innerHTML', 'get').mockReturnValue(page('old'));
  visit.set('usher.reloaded');
  go('/o/ord_1');
});
afterEach(() => vi.restoreAllMocks().unstubAllGlobals());

test('a page reloads only for another build, and only once', async () => {
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Load failed')));
  await reloadIfUpgraded();
  serve('old');
  await reloadIfUpgraded();
  expect(location.reload).not.toHaveBeenCalled();
  serve('new');
  await Promise.all([reloadIfUpgraded(), reloadIfUpgraded()]);
  expect(location.reload).toHaveBeenCalledOnce();
});

test('a page that is being left does not reload', async () => {
  serve('new');
  const checking = reloadIfUpgraded();
  leaveTo('/pay');
  await checking;
  expect(location.reload).not.toHaveBeenCalled();
});
