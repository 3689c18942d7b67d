<!-- The basket's timer on all other pages. It works from the browser's storage, so it reads no performances. -->
<script lang="ts">
  import { cluster } from '../api/clock';
  import { type Problem, problemOf } from '../api/problem';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import { here } from '../router.svelte';
  import { type BasketItem, basketItems, extendHold, syncBasket } from './store.svelte';
  import type { TimedBasket } from './timed';
  import Timer from './Timer.svelte';
  import { tell } from 'texts:basket';

  /** The seating plan has the window to itself, and nothing may lie on it. */
  let { isAlone }: { isAlone: boolean } = $props();
  let checkedAt = $state(cluster.now());
  let lapsed: BasketItem[] = $state.raw([]);
  let problem: Problem | undefined = $state.raw();
  const active = $derived(basketItems().filter(({ expiresAt = 0 }) => expiresAt > checkedAt));
  const stillLapsed = $derived(lapsed.filter((item) => !active.some(({ showtime }) => showtime === item.showtime)));
  // A notice is for the page on which it came up. The header still leads to the basket.
  $effect(() => void (here.path && ([problem, lapsed] = [undefined, []])));

  const basket: TimedBasket = {
    get timed() {
      return active.map(({ expiresAt = 0, extensionsLeft, hasSeats = true }) => ({
        expiresAt: new Date(expiresAt).toISOString(),
        canExtend: !!extensionsLeft,
        hasSeats,
      }));
    },
    clock: cluster,
    isChanging: false,
    async load() {
      const before = active.map(({ hold }) => hold);
      await syncBasket();
      checkedAt = cluster.now();
      lapsed = [...lapsed, ...basketItems().filter((item) => before.includes(item.hold) && !active.includes(item))];
    },
    async extend() {
      const results = await Promise.allSettled(active.filter((item) => item.extensionsLeft).map(extendHold));
      const refused = results.find((result) => result.status === 'rejected');
      problem = refused && problemOf(refused.reason);
      if (refused) await basket.load();
    },
  };
</script>

<div class="basket-bar no-print" class:alone={isAlone} class:timed={active.length}>
  {#if active.length}<Timer {basket} isElsewhere />{/if}
  {#if problem || stillLapsed.length}
    <section class="band" aria-label={tell('basket.title')}>
      <div class="wrap">
        {#if problem}<ProblemBox {problem} />{/if}
        {#if stillLapsed.length}
          <span role="alert">
            {tell('lapsed.elsewhere', { shows: stillLapsed.map(({ title }) => title).join(', ') })}
          </span>
          <a href="/basket">{tell('lapsed.elsewhere.go')}</a>
        {/if}
      </div>
    </section>
  {/if}
</div>

<style>
  @media (min-height: 30rem) {
    .basket-bar:not(.alone) {
      position: sticky;
      inset-block-start: 0;
      z-index: 6;
    }
  }
  /* The seating plan is as high as the window, of which the bar takes a part. */
  @media (min-width: 62rem) {
    .alone.timed ~ :global(main .pick) {
      block-size: calc(100vh - 2.75rem);
    }
  }
</style>
