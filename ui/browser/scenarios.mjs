//! The list of all scenarios. `cargo xtask test --changed` selects from it by the words in file names and titles.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

/** Each file of scenarios with the function that returns them, in the order in which they run. */
const FILES = {
  'buying.mjs': 'buying',
  'my-tickets.mjs': 'afterBuying',
  'unpublished.mjs': 'unpublished',
  'own-shop.mjs': 'ownShop',
  'basket.mjs': 'basket',
  'slow-buyer.mjs': 'slowBuyer',
  'unpaid-order.mjs': 'unpaidOrder',
  'sentences/sales.mjs': 'saleSentences',
  'sentences/orders.mjs': 'orderSentences',
  'sentences/holds.mjs': 'holdSentences',
  'sentences/waitlist.mjs': 'waitlistSentences',
  'more-than-seats.mjs': 'moreThanSeats',
  'memberships.mjs': 'memberships',
  'one-link.mjs': 'oneLink',
  'festival-shop.mjs': 'festivalShop',
  'event-page.mjs': 'eventPage',
  'seats.mjs': 'seats',
  'round-trips.mjs': 'roundTrips',
  'wheelchair.mjs': 'wheelchair',
  'time-slots.mjs': 'timeSlots',
  'paying.mjs': 'paying',
  'stripe.mjs': 'stripeAccounts',
  'transfer.mjs': 'transfer',
  'exchanges.mjs': 'exchanges',
  'subscribing.mjs': 'subscribing',
  'renewing.mjs': 'renewing',
  'gifts.mjs': 'gifts',
  'legal.mjs': 'legal',
  'waitlist.mjs': 'waitlist',
  'queue.mjs': 'queues',
  'reached.mjs': 'reached',
  'extra.mjs': 'extra',
  'alerts.mjs': 'alerts',
  'access.mjs': 'access',
  'looks.mjs': 'looks',
  'odd-browsers.mjs': 'oddBrowsers',
  'old-browsers.mjs': 'oldBrowsers',
  'account.mjs': 'account',
  'booking-references.mjs': 'bookingReferences',
  'staff.mjs': 'staff',
  'staff-door.mjs': 'staffDoor',
  'staff-pages.mjs': 'staffPages',
  'manual.mjs': 'manual',
  'programme.mjs': 'programme',
  'sales.mjs': 'sales',
  'event-figures.mjs': 'eventFigures',
  'money-roles.mjs': 'moneyRoles',
  'desk.mjs': 'desk',
  'desk-entries.mjs': 'deskEntries',
  'orders.mjs': 'orders',
  'desk-exchanges.mjs': 'deskExchanges',
  'customers.mjs': 'customers',
  'callers.mjs': 'callers',
  'households.mjs': 'households',
  'export.mjs': 'exportEverything',
  'customer-credit.mjs': 'customerCredit',
  'today.mjs': 'today',
  'promoter.mjs': 'promoter',
  'receipts.mjs': 'receipts',
  'evening.mjs': 'evening',
  'books.mjs': 'books',
  'bank.mjs': 'bank',
  'invoice-payments.mjs': 'invoicePayments',
  'month.mjs': 'months',
  'messages.mjs': 'messages',
  'audience.mjs': 'audiences',
  'event.mjs': 'events',
  'dates.mjs': 'dates',
  'weekly.mjs': 'weekly',
  'changes.mjs': 'changes',
  'venues.mjs': 'venues',
  'plan.mjs': 'plans',
  'people.mjs': 'people',
  'given-access.mjs': 'givenAccess',
  'webhooks.mjs': 'webhooks',
  'outages.mjs': 'outages',
  'services.mjs': 'services',
  'lost-sales.mjs': 'lostSales',
  'wallets.mjs': 'wallets',
  'first.mjs': 'first',
  'going-live.mjs': 'goingLive',
  'moving.mjs': 'moving',
  'moving-again.mjs': 'movingAgain',
  'lists.mjs': 'lists',
  'gift-voucher-import.mjs': 'giftVoucherImport',
  'season.mjs': 'season',
  'organiser.mjs': 'organiser',
  'door.mjs': 'door',
  'door-search.mjs': 'doorSearch',
  'attendees.mjs': 'attendees',
  'house-seats.mjs': 'houseSeats',
  'front-of-house.mjs': 'frontOfHouse',
  'widget.mjs': 'widget',
  'contention.mjs': 'contention',
  'staff-subscriptions.mjs': 'staffSubscriptions',
  'staff-renewal.mjs': 'staffRenewal',
  'post.mjs': 'post',
  'staff-extras.mjs': 'staffExtras',
  'staff-memberships.mjs': 'staffMemberships',
};

const TYPES = 'the types are those of the interface';
/** These run after every change to the product, whatever it is about. */
const SMOKE_TESTS = [
  TYPES,
  'a phone buys two seats on the map and ends with a code that can be read',
  'staff: whoever comes to their pages signs in first, works for one house at a time, and signs out',
];

/** Every scenario as `{ file, name, run, isSmokeTest }`. Only `run` uses the demo. */
export async function allScenarios(demo) {
  const compareTypes = () => promisify(execFile)(process.execPath, ['build/types.mjs', '--check', demo.url]);
  const scenarios = [{ file: 'scenarios.mjs', name: TYPES, run: compareTypes }];
  for (const [file, exported] of Object.entries(FILES)) {
    const module = await import(`./${file}`);
    scenarios.push(...Object.entries(module[exported](demo)).map(([name, run]) => ({ file, name, run })));
  }
  const names = new Set(scenarios.map(({ name }) => name));
  for (const name of SMOKE_TESTS) assert.ok(names.has(name), `SMOKE_TESTS names no scenario: ${name}`);
  return scenarios.map((scenario) => ({ ...scenario, isSmokeTest: SMOKE_TESTS.includes(scenario.name) }));
}
