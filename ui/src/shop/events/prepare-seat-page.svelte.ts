//! Loads for the seat page what it would otherwise ask for in turn: its scripts, then the performance, then the plan.
import { onDestroy } from 'svelte';
import { client, type Schemas } from '$lib/api/client';
import { now } from '$lib/api/now.svelte';
import { routeOf } from '$lib/navigation/router.svelte';
import { wayTo } from '$domain/showtimes/sale-status';

/** The event's own picture and typeface go first. */
const SCRIPTS_AFTER_MS = 1_000;

/** To be called while a page is made that links to these performances. */
export function prepareSeatPage(showtimes: () => Schemas['Showtime'][]): void {
  const direct = () => showtimes().filter((showtime) => !showtime.queue && wayTo(showtime, now()) === 'seats');
  const isLikely = $derived(direct().length > 0);
  $effect(() => {
    if (!isLikely) return;
    const load = () => import('$shop/pages/SeatSelectionPage.svelte').catch(() => undefined);
    const timer = setTimeout(() => void load(), SCRIPTS_AFTER_MS);
    return () => clearTimeout(timer);
  });
  // A plan can have megabytes, so it waits for the choice of a date. The seat page finds it in the browser's cache.
  onDestroy(() => {
    const { page, id } = routeOf(location.pathname);
    const plan = page === 'seats' && direct().find((showtime) => showtime.id === id)?.plan;
    if (!plan) return;
    client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan } }, parseAs: 'blob' }).catch(() => undefined);
  });
}
