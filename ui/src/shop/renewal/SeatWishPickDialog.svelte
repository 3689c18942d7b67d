<!-- Choosing the exact seats of a wish. One tap chooses seats side by side for the whole party. -->
<script lang="ts">
  import '$domain/seat-map/seats.css';
  import { untrack } from 'svelte';
  import { modal } from '$shop/waitlist/Ask.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { type House, RESTRICTED } from '$domain/seat-map/house';
  import SeatList from '$domain/seat-map/SeatList.svelte';
  import SeatMap from '$domain/seat-map/SeatMap.svelte';
  import { placesLine } from '$shop/subscriptions/subscription-text';
  import type { Right, Wish } from './seat-right-api';
  import { describeWish, ownSeats, seatsAround } from './wishes';
  import { t } from 'texts:renewal';

  type Props = { house: House; right: Right; onpick: (wish: Wish) => void; onclose: () => void };
  let { house, right, onpick, onclose }: Props = $props();
  let picked: ReturnType<typeof seatsAround> = $state.raw([]);
  let asList = $state(false);
  let section = $state(untrack(() => house.section[ownSeats(house, right)[0] ?? 0] ?? 0));
  let map: ReturnType<typeof SeatMap> | undefined = $state();
  const n = $derived(right.seats.length);
  const seats = $derived(Array.isArray(picked) ? picked : []);
  const mine = $derived(new Set(seats));
  const wish = $derived({ places: seats.map((seat) => house.ids[seat] ?? '') });
  const isRestricted = $derived(seats.some((seat) => (house.attributes[seat] ?? 0) & RESTRICTED));
  const all = () => true;
  const ignore = () => undefined;

  function pick(seat: number): void {
    picked = mine.has(seat) ? [] : seatsAround(house, right, seat);
    map?.recounted();
  }
</script>

<dialog class="sheet" aria-labelledby="pick-title" {@attach (dialog) => modal(dialog).destroy} oncancel={onclose}>
  <div class="row">
    <h2 id="pick-title">{t('renew.pick', { n })}</h2>
    <button class="button quiet small" type="button" onclick={() => (asList = !asList)}>
      {t(asList ? 'view.plan' : 'view.list')}
    </button>
  </div>
  <p class="small dim">
    {t('renew.pick.more', { n })}
    <Filled text={t('renew.pick.now')} seats={placesLine(right.seats)} />
  </p>
  {#if asList}
    <div class="seats listed">
      <SeatList
        {house}
        {section}
        {mine}
        shows={all}
        version={0}
        isPlanOnly
        ontoggle={pick}
        onfocus={ignore}
        onsection={(to) => (section = to)}
        ontell={ignore}
      />
    </div>
  {:else}
    <section class="seats" aria-label={t('plan')}>
      <SeatMap
        bind:this={map}
        {house}
        {mine}
        shows={all}
        isPlanOnly
        ontoggle={pick}
        onsection={(to) => (section = to)}
      />
    </section>
  {/if}
  <p class="small picked" role="status">
    {#if !Array.isArray(picked)}{t(`renew.pick.${picked}`, { n })}
    {:else if seats.length}
      {const { name, price } = $derived(describeWish(house, right, wish))}
      <b><Exact text={name} /></b><br /><Exact text={price} />
      {#if isRestricted}· {t('seat.restricted')}{/if}
    {:else}{t('renew.pick.none')}{/if}
  </p>
  <div class="row">
    <button class="button" type="button" onclick={onclose}>{t('sight.close')}</button>
    <button class="button main" type="button" disabled={!seats.length} onclick={() => onpick(wish)}>
      {t('renew.pick.do')}
    </button>
  </div>
</dialog>

<style>
  dialog[open] {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
    inline-size: min(60rem, 100vw - 2 * var(--s2));
    max-inline-size: none;
    block-size: min(52rem, 100% - 2 * var(--s2));
    max-block-size: none;
    padding: var(--s3) var(--s4) var(--s4);
  }
  h2 {
    flex: 1;
    font-size: var(--t-l);
  }
  .row {
    justify-content: space-between;
  }
  .main {
    flex: 0 1 auto;
  }
  .seats {
    position: relative;
    flex: 1 0 14rem;
    min-block-size: 0;
    border-radius: var(--r-control);
    overflow: hidden;
  }
  .seats :global(.map) {
    position: absolute;
    inset: 0;
    min-block-size: 0;
  }
  .listed {
    border-radius: 0;
    overflow: auto;
  }
  .listed :global(h2) {
    font-size: var(--t-m);
  }
  .picked {
    flex: none;
    min-block-size: 2.8em;
  }
</style>
