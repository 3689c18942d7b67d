<!-- Asks whether a performance replaces the sale that was left at the desk, or is added to it. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import Filled from '$lib/components/Filled.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { whenOf } from '$admin/catalogue/blocks/showtime-scope';
  import type { Shown } from '$admin/shared/showtimes/programme';
  import SaleShowtimeList from './SaleShowtimeList.svelte';
  import { discardSale, linesWith, resumeSale, saleItem, saleItems } from '$admin/shared/desk/sale-items.svelte';
  import { t } from 'texts:admin+admin-desk';

  let { shown }: { shown: Shown } = $props();
  let instead: HTMLElement | undefined = $state();
  let isBusy = $state(false);
  const name = $derived(saleItems().find(({ buyer }) => buyer.name)?.buyer.name);
  const isInSale = $derived(!!saleItem(shown.showtime.id));

  // The frame first puts the focus on the heading.
  onMount(() => void tick().then(() => instead?.focus()));
  function startNew(): void {
    isBusy = true;
    void discardSale();
  }
</script>

<Head title={t('nav.desk')} />
<section class="slip stack" data-unfinished>
  <h2>{name ? t('desk.unfinished.for', { name }) : t('desk.unfinished')}</h2>
  <SaleShowtimeList items={saleItems()} lines={linesWith(saleItems())} />
  <p id="unfinished-question">
    {#if isInSale}{t('desk.unfinished.same')}
    {:else}<Filled text={t('desk.unfinished.ask')} title={shown.event.title} when={whenOf(shown.showtime)} />{/if}
  </p>
  <div class="row">
    <button
      class="button main"
      type="button"
      aria-describedby="unfinished-question"
      disabled={isBusy}
      bind:this={instead}
      onclick={startNew}
    >
      {t('desk.unfinished.instead')}
    </button>
    <button class="button" type="button" disabled={isBusy} onclick={resumeSale}>
      {t(isInSale ? 'desk.unfinished.carry_on' : 'desk.unfinished.as_well')}
    </button>
  </div>
  <p class="small dim">{t('desk.unfinished.hint')}</p>
</section>

<style>
  section {
    max-inline-size: 38rem;
  }
</style>
