<!-- Subscriptions, each on the paper of its first poster. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { paperColours } from '$lib/components/paper.svelte';
  import { datesLine, priceLine, savingLine, venuesLine } from './subscription-text';
  import { includedDates, type Offer, offerLink, postersOf } from '$domain/subscriptions/offer';
  import SubscriptionOnSaleText from './SubscriptionOnSaleText.svelte';
  import SeasonPosterWall from './SeasonPosterWall.svelte';

  let { offers, heading }: { offers: Offer[]; heading: 'h2' | 'h3' } = $props();
</script>

<ul class="plain">
  {#each offers as offer (offer.id)}
    {const posters = $derived(postersOf(offer))}
    {const [light, dark, ink] = $derived(paperColours(posters[0]))}
    <li style:--light={light || 'var(--soft)'} style:--dark={dark || 'var(--soft)'} style:--on-light={ink || '#21141a'}>
      <SeasonPosterWall posters={posters.slice(0, 4)} />
      <div>
        <svelte:element this={heading} class="name"><a href={offerLink(offer)}>{offer.name}</a></svelte:element>
        <p class="small">{datesLine(includedDates(offer))}<br />{venuesLine(includedDates(offer))}</p>
        <p><strong><Exact text={priceLine(offer)} /></strong> <span class="small">{savingLine(offer)}</span></p>
        {#if offer.sale === 'not_yet'}<p><SubscriptionOnSaleText {offer} /></p>{/if}
      </div>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 24rem), 1fr));
    gap: var(--s5);
  }
  li {
    --focus: currentColor;
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: space-between;
    gap: var(--s5);
    padding: var(--pad);
    border-radius: var(--r-paper);
    background: light-dark(var(--light), var(--dark));
    color: light-dark(var(--on-light), #faf0ee);
    overflow: hidden;
  }
  .name {
    font-size: var(--t-xl);
  }
  a:not(:hover) {
    text-decoration: none;
  }
  /* The whole card is the link. */
  a::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  p {
    margin: var(--s2) 0 0;
  }
  strong {
    margin-inline-end: var(--s2);
    font: 750 var(--t-l) / 1.2 var(--display);
  }
</style>
