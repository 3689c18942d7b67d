//! Pages work in a browser that keeps nothing, and only one module knows whether it does.
import { afterEach, expect, test, vi } from 'vitest';
import { allKept, forget, keep, knownAs, noteKnown, rememberBuyer, rememberedBuyer } from './kept';
import { device, shelfOfAnswers, standBy, store, stored, visit } from './storage';

afterEach(() => vi.restoreAllMocks());

const kept = { hold: 'hld_1', token: 'uht_1', showtime: 'sht_1', title: 'Winter', startsAt: '2026-12-24T18:00:00Z', zone: 'UTC' };
const refuse = () => {
  throw new DOMException('The operation is insecure.', 'SecurityError');
};

test('what a browser refuses to keep is kept while the page stands', async () => {
  device.set('usher.before', 'x');
  vi.spyOn(window, 'localStorage', 'get').mockImplementation(refuse);
  vi.spyOn(window, 'sessionStorage', 'get').mockImplementation(refuse);
  vi.stubGlobal('caches', undefined);
  expect([device.get('usher.none'), device.get('usher.before')]).toEqual([undefined, undefined]);
  keep(kept);
  expect(allKept()).toEqual([kept]);
  forget('hld_1');
  expect(allKept()).toEqual([]);
  rememberBuyer({ name: 'Ada', email: 'ada@example.org', phone: '' });
  expect(rememberedBuyer()?.name).toBe('Ada');
  rememberBuyer(undefined);
  expect(rememberedBuyer()).toBeUndefined();
  noteKnown('ada@example.org');
  expect(knownAs()).toBe('ada@example.org');
  store('usher.form', [1], visit);
  expect(stored('usher.form', [0], visit)).toEqual([1]);
  expect(await shelfOfAnswers('x')).toBeUndefined();
  expect(() => standBy('/sw.js')).not.toThrow();
});

test('a full storage keeps what it had, and the page what is new', () => {
  device.set('usher.a', 'old');
  vi.spyOn(window, 'localStorage', 'get').mockReturnValue({ getItem: () => 'old', setItem: refuse } as unknown as Storage);
  device.set('usher.a', 'new');
  expect(device.get('usher.a')).toBe('new');
  vi.restoreAllMocks();
  device.set('usher.a', 'newer');
  expect([device.get('usher.a'), window.localStorage.getItem('usher.a')]).toEqual(['newer', 'newer']);
});

test('nobody else names a storage', () => {
  const sources = import.meta.glob(['../../**/*.{ts,svelte}', '!../../**/*.test.ts', '!./storage.ts', '!./types.ts', '!../../sw.ts'], { query: '?raw', import: 'default', eager: true }) as Record<string, string>;
  expect(Object.keys(sources).length).toBeGreaterThan(80);
  const named = /\b(localStorage|sessionStorage|indexedDB|cookieStore|caches|document\.cookie|navigator\.(serviceWorker|storage))\b/;
  expect(Object.entries(sources).filter(([, text]) => named.test(text)).map(([file]) => file)).toEqual([]);
});
