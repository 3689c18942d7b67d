<!-- Where the subscriber sits. It keeps its room while the plan loads, so that the button below it does not move. -->
<script lang="ts">
  import '$domain/seat-map/seats.css';
  import type { House } from '$domain/seat-map/house';
  import SeatMap from '$domain/seat-map/SeatMap.svelte';
  import type { Right } from './seat-right-api';
  import { ownSeats } from './wishes';
  import { t } from 'texts:renewal';

  let { house, right }: { house: House | undefined; right: Right } = $props();
  const mine = $derived(new Set(house ? ownSeats(house, right) : []));
  const none = () => false;
  const ignore = () => undefined;
</script>

<div aria-hidden="true">
  {#if house}{#key [...mine].join()}
      <SeatMap
        {house}
        {mine}
        shows={none}
        chosenLabel={t('renew.yours', { n: mine.size })}
        isThumbnail
        ontoggle={ignore}
        onsection={ignore}
      />
    {/key}{/if}
</div>

<style>
  div {
    block-size: 9rem;
    border-radius: var(--r-control);
    background: var(--hall);
    overflow: hidden;
    pointer-events: none;
  }
  div :global(.map) {
    min-block-size: 0;
  }
  div :global(.zoom) {
    display: none;
  }
  /* On a small phone the button has to be on the first screen. */
  @media (max-height: 44rem) and (max-width: 43.99rem) {
    div {
      display: none;
    }
  }
</style>
