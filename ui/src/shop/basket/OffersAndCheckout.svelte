<!-- What follows one seller's tickets. It is shown all at once, so that no offer pushes the form away from a finger. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { mayBeMember } from '$domain/memberships/proof';
  import { brand } from '$lib/components/brand.svelte';
  import { PaymentMethod } from '$domain/showtimes/payment-method.svelte';
  import CheckoutForm from './CheckoutForm.svelte';
  import type { BasketContents, Line } from './contents.svelte';
  import type { MoreThanSeats } from './line-offers.svelte';

  type Props = {
    contents: BasketContents;
    /** Active, and never empty. */
    lines: Line[];
    lapsed: Line[];
    more: MoreThanSeats;
    organization: string;
    onordered: () => void;
  };
  let { contents, lines, lapsed, more, organization, onordered }: Props = $props();
  /** Tickets must sell without offers, so the form waits no longer than this. */
  const PATIENCE_MS = 4_000;
  const provider = new PaymentMethod();
  const loaded = $state({ memberships: false, checkout: false });
  let inBasket: { finish: () => boolean } | undefined = $state();
  let isShown = $state(false);
  let areOffersLate = $state(false);

  const hasMemberships = $derived(
    brand()?.sells_memberships || mayBeMember() || lines.some(({ hold }) => hold.joining),
  );
  const hasOffers = $derived(provider.isMissing || (more.isLoaded && (loaded.memberships || !hasMemberships)));
  $effect(() => {
    if (hasOffers && loaded.checkout) isShown = true;
  });
  onMount(() => {
    const timer = setTimeout(() => ([areOffersLate, isShown] = [!isShown && !hasOffers, true]), PATIENCE_MS);
    return () => clearTimeout(timer);
  });
</script>

<div class={['offers', { waiting: !isShown, late: areOffersLate }]}>
  <!-- A house that takes no payments online gives only free tickets here. -->
  {#if !provider.isMissing}
    {#if hasMemberships}
      {#await import('$shop/memberships/BasketMembershipOffer.svelte') then { default: Memberships }}
        <Memberships {contents} {lines} {organization} onloaded={() => (loaded.memberships = true)} />
      {/await}
    {/if}
    {#if more.parts && more.isLoaded}
      <more.parts.InBasket
        bind:this={inBasket}
        {contents}
        {lines}
        offers={more.offers}
        wanted={more.wanted}
        {organization}
      />
    {/if}
  {/if}
</div>
<div class={['checkout', { waiting: !isShown }]}>
  <CheckoutForm
    {contents}
    {lines}
    {lapsed}
    {more}
    {provider}
    {organization}
    {onordered}
    needsCorrection={() => !!inBasket?.finish()}
    onloaded={() => (loaded.checkout = true)}
  />
</div>

<style>
  .waiting {
    visibility: hidden;
  }
  .offers > :global(:is(section, fieldset, p)) {
    margin-block: var(--s3);
  }
  .checkout {
    margin-block-start: var(--s4);
  }
  @media (max-width: 61.99rem) {
    .late {
      order: 1;
    }
  }
  @media (min-width: 62rem) {
    .checkout {
      grid-area: 1 / 2 / span 2;
      margin-block-start: 0;
    }
  }
</style>
