<!-- The subscriptions that include a coming date of an event. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { datesLine, priceLine, savingLine } from './subscription-text';
  import { includedDates, offerLink, readOffers } from '$domain/subscriptions/offer';
  import { t } from 'texts:subscriptions';

  let { event }: { event: string } = $props();
  // The event's page is complete without them.
  const loading = $derived(readOffers({ event }).catch(() => []));
</script>

{#await loading then offers}
  {#each offers.filter((offer) => !offer.pass && includedDates(offer).some((date) => date.event === event)) as offer (offer.id)}
    <p class="note" data-part-of>
      <a href={offerLink(offer)}><strong>{t('season.part', { name: offer.name })}</strong></a><br />
      <span class="small">
        {datesLine(includedDates(offer))} · <Exact text={priceLine(offer)} />
        {#if savingLine(offer)}· {savingLine(offer)}{/if}
      </span>
    </p>
  {/each}
{/await}

<style>
  p {
    max-inline-size: none;
  }
</style>
