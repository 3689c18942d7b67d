import { flushSync, mount, unmount } from 'svelte';
import { expect, test } from 'vitest';
import { loadWords } from '$lib/i18n/words.svelte';
import type { Offer } from '$domain/subscriptions/offer';
import SubscriptionDateList from './SubscriptionDateList.svelte';

test('a date links to its event only if that can be read', async () => {
  await loadWords('en');
  const dates = [
    { event: 'published', title: 'Hamlet', status: 'included' },
    { event: 'unpublished', title: '', status: 'included' },
    { event: 'archived', title: 'Faust', status: 'past' },
  ].map((date) => ({ ...date, showtime: date.event, starts_at: '2027-03-01T19:00:00Z', zone: 'UTC' }));
  const list = mount(SubscriptionDateList, { target: document.body, props: { dates: dates as Offer['dates'] } });
  flushSync();
  expect([...document.querySelectorAll('a')].map((link) => link.getAttribute('href'))).toEqual(['/e/published']);
  expect([...document.querySelectorAll('h3')].map((title) => title.textContent)).toEqual(['Hamlet', 'Faust']);
  await unmount(list);
});
