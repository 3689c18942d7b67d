<!-- A subscription: its dates, its prices against single tickets, and its rules. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { now } from '$lib/api/now.svelte';
  import { money } from '$lib/i18n/format';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { printOn } from '$lib/components/paper.svelte';
  import { seatsLink } from '$lib/navigation/router.svelte';
  import { letters } from '$shop/showtimes/letters';
  import SubscriptionDateList from './SubscriptionDateList.svelte';
  import { datesLine, latecomerLine, priceLine, savingLine, typeOf, venuesLine } from './subscription-text';
  import { bandsOf, includedDates, type Offer, postersOf, savingOf } from '$domain/subscriptions/offer';
  import SubscriptionOnSaleText from './SubscriptionOnSaleText.svelte';
  import SubscriptionPerkList from './SubscriptionPerkList.svelte';
  import { refundRule, renewalRule } from './terms-text';
  import SeasonPosterWall from './SeasonPosterWall.svelte';
  import { t } from 'texts:subscriptions';

  let { offer }: { offer: Offer } = $props();
  /** A longer description stands below the dates. */
  const SHORT_MAX = 160;
  const included = $derived(includedDates(offer));
  const posters = $derived(postersOf(offer));
  const description = $derived(offer.description?.trim() ?? '');
  const isOpen = $derived(
    offer.sale === 'open' || (offer.sale === 'not_yet' && Date.parse(offer.on_sale_from ?? '') <= now()),
  );
  /** On a phone, posters are four to a row, so that the button stays on the first screen. */
  const isWide = new MediaQuery('(min-width: 44rem)');
  printOn('whole', () => posters[0]);
</script>

{#snippet choose()}<a class="button main" href={seatsLink(offer.id)}>{t('season.choose')}</a>{/snippet}

<section class="paper lit">
  <div class={['wrap series', { pictured: posters.length }]}>
    {#if posters.length}<div class="wall">
        <SeasonPosterWall posters={isWide.current || posters.length >= 8 ? posters : posters.slice(0, 4)} eager />
      </div>{/if}
    <div class="hero-text">
      <h1 class="show-title" style:--letters={letters(offer.name)}>{offer.name}</h1>
      {#if description && description.length <= SHORT_MAX}<p class="say">{description}</p>{/if}
      <p class="small"><strong>{t('season.kind')}</strong><br />{datesLine(included)}<br />{venuesLine(included)}</p>
      {#if included.length}
        <p class="price"><b><Exact text={priceLine(offer)} /></b> <span class="small">{savingLine(offer)}</span></p>
      {/if}
      {#if isOpen}{@render choose()}{:else}<p><SubscriptionOnSaleText {offer} /></p>{/if}
      {#if offer.sale === 'not_yet' && offer.presales?.length}
        {#await import('$shop/memberships/PresaleNotice.svelte') then { default: Presale }}
          <Presale sale={offer} zone={offer.dates[0]?.zone ?? 'UTC'} isMain />
        {/await}
      {/if}
      <p class="small" data-renews>{renewalRule(offer)}</p>
    </div>
  </div>
</section>

<div class="wrap sections">
  <section>
    <h2>{t('season.your', { n: included.length || offer.dates.length })}</h2>
    {#if latecomerLine(offer)}<p class="note" data-latecomer>{latecomerLine(offer)}</p>{/if}
    <SubscriptionDateList dates={[...included, ...offer.dates.filter((date) => !included.includes(date))]} />
  </section>
  {#if description.length > SHORT_MAX}
    <section>
      <h2>{t('about')}</h2>
      <p class="about">{description}</p>
    </section>
  {/if}
  {#if included.length}
    <section>
      <h2>{t('season.prices')}</h2>
      <p class="dim">{t('season.prices.all', { n: included.length })} {t('prices.whole')} {t('season.seat')}</p>
      <ul class="plain bands" data-prices>
        {#each bandsOf(offer) as band (band.id)}
          <li class="panel">
            <h3>{inLanguage(band.name)}</h3>
            {#each band.prices as price, n (n)}
              {const saving = $derived(savingOf(price))}
              <p class="fare">
                <span>
                  {typeOf(price) || t('season.ticket')}
                  {#if saving.amount}<span class="small dim">
                      <Filled text={t('season.singly')} price={money(price.single_price, true)} />
                    </span>{/if}
                </span>
                <span>
                  <b><Exact text={money(price.current_price, true)} /></b>
                  {#if saving.amount}<span class="small saves">
                      <Filled text={t('season.save')} sum={money(saving, true)} />
                    </span>{/if}
                </span>
              </p>
            {/each}
          </li>
        {/each}
      </ul>
      {#if offer.prices.some((price) => savingOf(price).amount)}<p class="small dim">{t('season.save.fees')}</p>{/if}
      {#if isOpen}<p>{@render choose()}</p>{/if}
    </section>
    <section>
      <h2>{t('season.perks')}</h2>
      <SubscriptionPerkList {offer} />
      <p class="small dim">{refundRule(offer)}</p>
    </section>
  {/if}
  <section>
    <h2>{t('season.already')}</h2>
    <p class="row">
      <a class="button small" href="/renew?of={offer.organization}">{t('season.renew.code')}</a>
      {#if offer.continuing}<a class="button small" href="/withdraw?cancel&of={offer.organization}">
          {t('season.cancel')}
        </a>{/if}
    </p>
  </section>
</div>

<style>
  .paper {
    overflow: hidden;
  }
  .series {
    --t-4xl: min(clamp(3rem, 1.3rem + 6vw, 7.5rem), 13vw);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s5);
    padding-block: var(--s5) var(--s6);
  }
  .wall {
    margin-inline: calc(-1 * var(--gutter) - 1rem);
  }
  .price {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--s3);
  }
  .price b {
    font: 750 var(--t-xl) / 1.2 var(--display);
  }
  .sections,
  .sections section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--s4);
  }
  .sections {
    gap: var(--s7);
    padding-block: var(--s7);
  }
  .sections p {
    margin: 0;
  }
  h2 {
    font-size: var(--t-2xl);
  }
  .about {
    white-space: pre-line;
  }
  .bands {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 16rem), 1fr));
    gap: var(--s3);
  }
  .sections .fare {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--s3);
    margin-block-start: var(--s3);
    line-height: 1.35;
  }
  .fare > span {
    display: grid;
    align-content: start;
  }
  .fare > :last-child {
    margin-inline-start: auto;
    text-align: end;
  }
  .saves {
    color: var(--ok);
  }
  @media (max-width: 43.99rem) {
    .main {
      inline-size: 100%;
    }
    .say {
      font-size: var(--t-m);
    }
  }
  @media (max-width: 43.99rem) and (max-height: 44rem) {
    .wall {
      order: 2;
    }
  }
  @media (min-width: 44rem) {
    .pictured {
      grid-template-columns: minmax(0, 1fr) minmax(0, 1.1fr);
      align-items: center;
      gap: 4vw;
      padding-block-end: 0;
    }
    .pictured .show-title {
      --room: min(40vw, 38rem);
    }
    .wall {
      order: 2;
      margin: var(--s5) calc(-1 * var(--gutter) - 2rem) var(--s7) 0;
    }
  }
</style>
