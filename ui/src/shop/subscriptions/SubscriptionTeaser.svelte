<!-- The subscriptions on sale, below the programme, or those that a search finds. -->
<script lang="ts">
  import { readOffers } from '$domain/subscriptions/offer';
  import SubscriptionOfferList from './SubscriptionOfferList.svelte';
  import { isFound } from './search';
  import { t } from 'texts:subscriptions';

  let { organization, search = '' }: { organization: string | undefined; search?: string } = $props();
  const SHOWN = 3;
  // The programme is complete without them.
  const loading = $derived(readOffers(organization ? { organization } : {}).catch(() => []));
</script>

{#await loading then all}
  {const offers = $derived(all.filter(({ name, pass }) => !pass && isFound(search, `${name} ${t('season.search')}`)))}
  {#if offers.length}
    <section class="stack" data-subscriptions>
      <h2 class="rule">{t('nav.subscriptions')}</h2>
      <SubscriptionOfferList offers={offers.slice(0, SHOWN)} heading="h3" />
      {#if offers.length > SHOWN}
        <p>
          <a class="button" href="/subscriptions{organization ? `?organization=${organization}` : ''}">
            {t('season.all')}
          </a>
        </p>
      {/if}
    </section>
  {/if}
{/await}
