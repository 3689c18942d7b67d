//! Addresses name pages; the server's list (`api/src/ui/mod.rs`) is the same.
import { expect, test } from 'vitest';
import { routeOf } from './router.svelte';

test.each([
  ['/', 'browse', ''], ['/e/evt_1', 'event', 'evt_1'], ['/s/sht_1', 'seats', 'sht_1'], ['/c/hld_1', 'checkout', 'hld_1'], ['/o/ord_1', 'order', 'ord_1'], ['/t/tkt_1', 'ticket', 'tkt_1'],
  ['/w/sht_1', 'waitlist', 'sht_1'], ['/w/wle_1', 'entry', 'wle_1'], ['/w', 'none', ''], ['/unsubscribe/uns_1', 'unsubscribe', 'uns_1'], ['/gift/org_1', 'gift', 'org_1'], ['/gift', 'none', ''],
  ['/events/the-salt-wedding-evt_1', 'event', 'evt_1'], ['/events/evt_1', 'event', 'evt_1'], ['/events', 'none', ''],
  ['/subscriptions', 'subscriptions', ''], ['/subscriptions/pkg_1', 'subscription', 'pkg_1'], ['/subscriptions/pkg_1/seats', 'seats', 'pkg_1'], ['/subscriptions/sht_1/seats', 'none', ''],
  ['/basket', 'basket', ''], ['/basket/x', 'none', ''], ['/legal', 'text', 'legal'], ['/withdraw', 'withdraw', ''], ['/renew', 'renew', ''], ['/renew/x', 'none', ''],
  ['/find', 'find', ''], ['/account', 'account', ''], ['/account/x', 'none', ''], ['/terms', 'text', 'terms'], ['/admin', 'admin', ''], ['/admin/', 'admin', ''], ['/admin/house/sht_1', 'admin', 'house/sht_1'], ['/administrator', 'none', ''], ['/e', 'none', ''], ['/e/a/b', 'none', ''], ['/nothing', 'none', ''], ['/docs', 'none', ''],
])('%s is %s', (path, page, id) => expect(routeOf(path)).toEqual({ page, id }));
