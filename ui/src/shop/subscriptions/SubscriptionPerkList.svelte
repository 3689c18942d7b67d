<!-- What a subscriber can do about a date that they cannot make, by this subscription's rules. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { list } from '$lib/i18n/format';
  import { includedDates, type Offer } from '$domain/subscriptions/offer';
  import { exchangeRule, returnRule } from './terms-text';
  import { t } from 'texts:subscriptions';

  let { offer }: { offer: Offer } = $props();
  /** Without a rule of its own, a subscription follows those of its events. */
  let events: Schemas['Event'][] = $state.raw([]);
  const exchanges = $derived.by(() => {
    if (offer.exchanges) return [exchangeRule(offer.exchanges, offer)];
    const texts = events.map(({ exchanges }) => (exchanges ? exchangeRule(exchanges, offer) : ''));
    const distinct = [...new Set(texts)];
    const titles = (text: string) => list(events.filter((_, n) => texts[n] === text).map(({ title }) => title));
    return distinct.filter(Boolean).map((text) => (distinct.length > 1 ? `${titles(text)}: ${text}` : text));
  });
  const perks = $derived([
    { title: t('season.change'), texts: exchanges, icon: 'M4 8h14m-4-4 4 4-4 4M20 16H6m4-4-4 4 4 4' },
    { title: t('season.pass'), texts: [t('season.perk.pass.more')], icon: 'M21 3 10 14M21 3l-7 18-4-7-7-4z' },
    { title: t('season.give'), texts: [returnRule(offer)], icon: 'M9 14 4 9l5-5M4 9h10a6 6 0 0 1 0 12h-3' },
  ]);

  onMount(async () => {
    if (offer.exchanges) return;
    const read = (event: string) => given(client.GET('/api/v1/events/{event}', { params: { path: { event } } }));
    // Without them the page promises less than is allowed, which harms nobody.
    events = await Promise.all([...new Set(includedDates(offer).map(({ event }) => event))].map(read)).catch(() => []);
  });
</script>

<ul class="plain">
  {#each perks.filter(({ texts }) => texts[0]) as { title, texts, icon } (icon)}
    <li>
      <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d={icon} /></svg>
      <h3>{title}</h3>
      {#each texts as text (text)}<p class="small">{text}</p>{/each}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 16rem), 1fr));
    gap: var(--s5) var(--s6);
  }
  .icon {
    margin-block-end: var(--s2);
    font-size: var(--t-xl);
  }
  p {
    margin: var(--s2) 0 0;
  }
</style>
