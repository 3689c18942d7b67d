<!-- The basket's timer on all other pages. It works from the browser's storage, so it reads no performances. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { cluster } from '$lib/api/clock';
  import { problemOf } from '$lib/api/problem';
  import { here } from '$lib/navigation/router.svelte';
  import { type BasketItem, basketItems, extendHold, syncBasket } from './store.svelte';
  import { gainsTime, holdTimeMs, type TimedBasket } from '$domain/basket/hold-deadlines';
  import BasketTimer from './BasketTimer.svelte';
  import { t } from 'texts:basket+elsewhere';

  /** The seating plan has the window to itself, and nothing may lie on it. */
  let { isAlone }: { isAlone: boolean } = $props();
  let checkedAt = $state(cluster.now());
  let lapsed: BasketItem[] = $state.raw([]);
  let notice: HTMLElement | undefined = $state();
  const active = $derived(basketItems().filter(({ expiresAt = 0 }) => expiresAt > checkedAt));
  const stillLapsed = $derived(lapsed.filter((item) => !active.some(({ showtime }) => showtime === item.showtime)));
  // A notice is for the page on which it came up. The header still leads to the basket.
  $effect(() => void (here.path && (lapsed = [])));

  const holdTimeOf = (item: BasketItem) => item.holdTimeMs ?? holdTimeMs(undefined);

  const basket: TimedBasket = {
    get timed() {
      return active.map((item) => ({
        id: item.hold,
        title: item.title,
        expiresAt: new Date(item.expiresAt ?? 0).toISOString(),
        holdTimeMs: holdTimeOf(item),
        canExtend: !!item.extensionsLeft,
        hasSeats: item.hasSeats ?? true,
      }));
    },
    clock: cluster,
    isChanging: false,
    async load() {
      const before = active.map(({ hold }) => hold);
      await syncBasket();
      checkedAt = cluster.now();
      const ended = basketItems().filter((item) => before.includes(item.hold) && !active.includes(item));
      if (!ended.length) return;
      lapsed = [...lapsed.filter(({ hold }) => !before.includes(hold)), ...ended];
      await tick();
      notice?.focus();
    },
    async extend() {
      const gaining = active.filter(
        (item) => item.extensionsLeft && gainsTime((item.expiresAt ?? 0) - cluster.now(), holdTimeOf(item)),
      );
      const results = await Promise.allSettled(gaining.map(extendHold));
      const refused = results.find((result) => result.status === 'rejected');
      if (refused) await basket.load();
      return refused && problemOf(refused.reason);
    },
  };
</script>

<div class={['basket-bar no-print', { alone: isAlone, timed: active.length }]}>
  {#if active.length}<BasketTimer {basket} isElsewhere />{/if}
  {#if stillLapsed.length}
    <section class="band" aria-label={t('basket.title')} tabindex="-1" bind:this={notice}>
      <div class="wrap">
        <span role="alert">
          {t('lapsed.elsewhere', { shows: stillLapsed.map(({ title }) => title).join(', ') })}
        </span>
        <a href="/c/{stillLapsed[0]?.hold}?retry={stillLapsed.map(({ hold }) => hold)}">
          {t('lapsed.elsewhere.go')}
        </a>
      </div>
    </section>
  {/if}
</div>

<style>
  .band {
    outline-offset: -3px;
  }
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
