<!-- The subscriptions on sale, below the programme. -->
<script lang="ts">
  import { say } from '../i18n/words.svelte';
  import { readOffers } from './offer';
  import OfferList from './OfferList.svelte';
  import { tell } from 'texts:subscriptions';

  let { organization }: { organization: string | undefined } = $props();
  const SHOWN = 3;
  // The programme is complete without them.
  const loading = $derived(readOffers(organization ? { organization } : {}).catch(() => []));
</script>

{#await loading then offers}
  {#if offers.length}
    <section class="stack" data-subscriptions>
      <h2 class="rule">{say('nav.subscriptions')}</h2>
      <OfferList offers={offers.slice(0, SHOWN)} heading="h3" />
      {#if offers.length > SHOWN}
        <p>
          <a class="button" href="/subscriptions{organization ? `?organization=${organization}` : ''}">
            {tell('season.all')}
          </a>
        </p>
      {/if}
    </section>
  {/if}
{/await}
