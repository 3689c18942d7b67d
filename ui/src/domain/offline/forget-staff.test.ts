import { expect, test, vi } from 'vitest';
import { keep } from '$lib/api/kept';
import { device, store, visit } from '$lib/api/storage';
import { followSignOut, forgetStaff, WHO } from './forget-staff';

const address = (name: string | { url: string }) => (typeof name === 'string' ? location.origin + name : name.url);

function fakeCache(answers: Record<string, unknown>): () => string[] {
  const kept = new Map(Object.entries(answers).map(([path, answer]) => [address(path), answer]));
  const cache = {
    keys: () => [...kept.keys()].map((url) => ({ url })),
    match: (name: string) => ({ json: () => kept.get(address(name)) }),
    delete(name: string, options?: CacheQueryOptions) {
      for (const url of kept.keys())
        if ((options?.ignoreSearch ? url.split('?')[0] : url) === address(name)) kept.delete(url);
    },
  };
  vi.stubGlobal('caches', { open: () => cache });
  return () => [...kept.keys()].map((url) => url.slice(location.origin.length));
}

test('signing out removes door lists and other people’s orders, but not tickets that were bought here', async () => {
  keep({ hold: 'hld_1', token: 'uht_1', order: 'ord_own', showtime: 'sht_1', title: '', startsAt: '', zone: 'UTC' });
  const paths = fakeCache({
    '/kept/door/sht_1': {},
    '/api/v1/orders/ord_own': { tickets: [{ id: 'tkt_own' }] },
    '/api/v1/tickets/tkt_own?svg': '',
    '/api/v1/orders/ord_2': { tickets: [{ id: 'tkt_2' }], season_tickets: [{ season_ticket: 'stk_2' }] },
    '/api/v1/tickets/tkt_2': {},
    '/api/v1/tickets/tkt_2?svg': '',
    '/api/v1/season-tickets?order=ord_2': {},
    '/api/v1/season-tickets/stk_2?svg': '',
  });
  await forgetStaff();
  expect(paths()).toEqual(['/api/v1/orders/ord_own', '/api/v1/tickets/tkt_own?svg']);
});

test('signing out removes the performances of those orders, which may be unpublished', async () => {
  keep({ hold: 'hld_1', token: 'uht_1', order: 'ord_own', showtime: 'sht_1', title: '', startsAt: '', zone: 'UTC' });
  const stillNeeded = {
    '/api/v1/orders/ord_own': { items: [{ showtime: 'sht_1' }], tickets: [] },
    '/api/v1/tickets/tkt_received': { showtime: 'sht_3' },
    '/api/v1/showtimes/sht_1': { event: 'evt_1', venue: 'ven_1' },
    '/api/v1/showtimes/sht_3': { event: 'evt_1' },
    '/api/v1/events/evt_1': {},
    '/api/v1/venues/ven_1': {},
  };
  const paths = fakeCache({
    ...stillNeeded,
    '/api/v1/orders/ord_2': { items: [{ showtime: 'sht_2' }], tickets: [] },
    '/api/v1/showtimes/sht_2': { event: 'evt_2', venue: 'ven_2' },
    '/api/v1/events/evt_2': {},
    '/api/v1/venues/ven_2': {},
  });
  await forgetStaff();
  expect(paths()).toEqual(Object.keys(stillNeeded));
});

test('signing out removes the account and unsaved forms, but not scans that have yet to be sent', async () => {
  fakeCache({});
  store(WHO, { email: 'ada@example.org' });
  store('usher.voucher.new', { draft: { code: 'SPRING' } }, visit);
  store('usher.scans.sht_1', [{ ticket: 'tkt_1' }]);
  await forgetStaff();
  expect([device.get(WHO), ...visit.named('usher.')]).toEqual([undefined]);
  expect(device.get('usher.scans.sht_1')).toBeDefined();
});

test('another tab loses its unsaved forms on signing out, but not when the session runs out', () => {
  const leave = vi.fn();
  followSignOut(leave);
  store('usher.voucher.new', { draft: { code: 'SPRING' } }, visit);
  dispatchEvent(new StorageEvent('storage', { key: WHO, newValue: 'null' }));
  expect(visit.named('usher.')).toEqual(['usher.voucher.new']);
  dispatchEvent(new StorageEvent('storage', { key: WHO, newValue: null }));
  expect(visit.named('usher.')).toEqual([]);
  expect(leave).toHaveBeenCalledOnce();
});
