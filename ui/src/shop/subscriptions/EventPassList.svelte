<!-- An event's passes, above its dates. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { seatsLink } from '$lib/navigation/router.svelte';
  import { includedDates, type Offer } from '$domain/subscriptions/offer';
  import { datesLine, latecomerLine, priceLine, savingLine } from './subscription-text';
  import SubscriptionOnSaleText from './SubscriptionOnSaleText.svelte';
  import { t } from 'texts:subscriptions';

  let { passes }: { passes: Offer[] } = $props();
</script>

<h2>{t('season.passes')}</h2>
<ul class="plain">
  {#each passes as pass (pass.id)}
    <li class="panel row" data-pass={pass.id}>
      <div>
        <h3>{pass.name}</h3>
        <p><strong><Exact text={priceLine(pass)} /></strong> <span class="small">{savingLine(pass)}</span></p>
        <p class="small dim">{datesLine(includedDates(pass))}</p>
        {#if pass.description}<p class="small">{pass.description}</p>{/if}
        {#if latecomerLine(pass)}<p class="small">{latecomerLine(pass)}</p>{/if}
        {#if pass.sale === 'not_yet'}<p class="small"><SubscriptionOnSaleText offer={pass} /></p>{/if}
      </div>
      {#if pass.sale === 'open'}
        <a class="button main small" href={seatsLink(pass.id)} aria-label="{t('season.choose.pass')}: {pass.name}">
          {t('season.choose.pass')}
        </a>
      {:else if pass.presales?.length}
        {#await import('$shop/memberships/PresaleNotice.svelte') then { default: Presale }}
          <Presale sale={pass} zone={pass.dates[0]?.zone ?? 'UTC'} />
        {/await}
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: var(--s3);
    margin-block: var(--s4) var(--s6);
  }
  div {
    flex: 1 1 14rem;
    min-inline-size: 0;
    overflow-wrap: anywhere;
  }
  p {
    margin: var(--s1) 0 0;
  }
</style>
