<!-- The subscriptions on sale, or with `id` one of them. -->
<script lang="ts">
  import { go, here } from '$lib/navigation/router.svelte';
  import { problemOf } from '$lib/api/problem';
  import { home, ofHouse, wear } from '$lib/components/brand.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { offerLink, readOffer, readOffers } from '$domain/subscriptions/offer';
  import SubscriptionOfferList from '$shop/subscriptions/SubscriptionOfferList.svelte';
  import SubscriptionOfferPage from '$shop/subscriptions/SubscriptionOfferPage.svelte';
  import { t } from 'texts:subscriptions';

  let { id }: { id: string } = $props();
  let attempts = $state(0);
  const organization = $derived(new URLSearchParams(here.query).get('organization'));
  const loading = $derived.by(async () => {
    void attempts;
    if (!id) return (await readOffers(organization ? { organization } : {})).filter(({ pass }) => !pass);
    const offer = await readOffer(id);
    // A pass is offered on its event's page.
    if (offer.pass) return go(offerLink(offer), true);
    void wear(offer.organization);
    return offer;
  });
</script>

{#await loading}
  <div class="skeleton wrap" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
{:then found}
  {#if Array.isArray(found)}
    <Title text={t('nav.subscriptions')} />
    <h1>{t('nav.subscriptions')}</h1>
    <p class="say">{t(found.length ? 'season.lead' : 'season.none')}</p>
    {#if found.length}<SubscriptionOfferList offers={found} heading="h2" />
    {:else}<p><a class="button main" href={home()}>{t('back.programme')}</a></p>{/if}
    <p class="rule">{t('season.already')} <a href="/renew{ofHouse()}">{t('season.renew.code')}</a></p>
  {:else if found}
    <Title text={found.name} />
    <SubscriptionOfferPage offer={found} />
  {/if}
{:catch error}
  {const problem = $derived(problemOf(error))}
  <div class={{ wrap: id }}>
    <h1 class="rule">{t(problem.status === 404 ? 'notfound.title' : 'problem.title')}</h1>
    <ProblemBox {problem} retry={() => (attempts += 1)} />
    <p><a href={home()}>{t('back.programme')}</a></p>
  </div>
{/await}

<style>
  .say {
    margin-block-end: var(--s6);
  }
</style>
