<!-- How to get to the venues of the tickets that still let somebody in. -->
<script lang="ts">
  import { t } from 'texts:base';
  import { addressLine } from '$lib/components/postal-address';
  import { directions } from '$shop/showtimes/directions';
  import type { OpenOrder } from './open-order.svelte';

  let { open }: { open: OpenOrder } = $props();
  const venues = $derived(
    Object.values(open.venues).filter(({ id }) =>
      open.usable.some(({ showtime }) => open.showtimes[showtime]?.venue === id),
    ),
  );
</script>

{#each venues as venue (venue.id)}
  <p>
    <strong>{venue.name}</strong><br />{addressLine(venue)}<br />
    <a class="no-print" href={directions(venue)} rel="noreferrer">{t('map.link')}</a>
  </p>
{/each}
{#if venues.some(({ notes }) => notes)}
  {#await import('$lib/components/GettingThere.svelte') then { default: GettingThere }}<GettingThere {venues} />{/await}
{/if}

<style>
  p {
    margin-block-start: var(--s5);
  }
</style>
