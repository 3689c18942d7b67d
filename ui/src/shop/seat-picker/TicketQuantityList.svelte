<!-- "Who's coming?": a stepper and the prices for each ticket type. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import UsualPrice from '$lib/components/UsualPrice.svelte';
  import { isAccompanied, partyTypes } from '$domain/seat-map/party';
  import { leftText } from '$domain/seat-map/quotas';
  import type { Selection } from './selection.svelte';
  import { t } from 'texts:seats';

  let { selection }: { selection: Selection } = $props();

  const priced = $derived.by(() => {
    void selection.offers;
    const { house, filter } = selection;
    return typeof filter === 'number' ? house.tiers.slice(filter, filter + 1) : [...house.tiers];
  });
  const types = $derived.by(() => {
    return partyTypes(selection.house.tiers, priced).filter(
      ({ name, companion }) => !companion || selection.spaces || selection.party[name],
    );
  });
  const priceRange = (from: Schemas['Money'], to: Schemas['Money']) =>
    from.amount === to.amount ? money(from, true) : t('pick.range', { from: money(from, true), to: money(to, true) });
  // The buttons are never `disabled`: a focused button that becomes so loses the focus.
  function step(name: string, by: number): void {
    if (canStep(name, by)) selection.setCount(name, (selection.party[name] ?? 0) + by);
  }
  const hasMore = (name: string) =>
    (selection.party[name] ?? 0) < (types.find((type) => type.name === name)?.left ?? Infinity);
  const canStep = (name: string, by: number) =>
    (by > 0 ? selection.size < selection.most && hasMore(name) : selection.size > 1 && !!selection.party[name]) &&
    keepsCompanions(name, by);
  function keepsCompanions(name: string, by: number): boolean {
    const { types, party, companionsMax: most } = selection;
    return (
      !isAccompanied(types, party, most) || isAccompanied(types, { ...party, [name]: (party[name] ?? 0) + by }, most)
    );
  }
</script>

<ul class="plain">
  {#each types as { name, description, from, to, usual, left, companion } (name)}
    {const price = $derived(priceRange(from, to))}
    {const label = $derived(
      inLanguage(name) || (selection.season?.offer.pass ? selection.season.offer.name : t('pick.tickets')),
    )}
    <li>
      <div>
        <b>{label}</b>
        <span class="small">
          <Exact text={price} />
          {#if priceRange(...usual) !== price}<UsualPrice price={priceRange(...usual)} />{/if}
        </span>
        {#if left !== undefined}<strong class="small">{leftText(left)}</strong>{/if}
        {#if priced.some( (tier) => tier.types.some(({ steps }) => steps?.length) )}{#await import('$domain/showtimes/step-text') then { stepTexts }}{#each stepTexts(priced, name, selection.showtime.zone ?? 'UTC', inLanguage) as text, n (n)}<span
                class="small"
                data-step
              >
                {text}
              </span>{/each}{:catch}{/await}{/if}
        {#if description}<span class="small dim">{inLanguage(description)}</span>
        {:else if companion}<span class="small dim">{t('pick.companion')}</span>{/if}
      </div>
      <span class="stepper" role="group" aria-label={label}>
        <button type="button" aria-label={t('fewer')} aria-disabled={!canStep(name, -1)} onclick={() => step(name, -1)}>
          −
        </button>
        <output translate="no">{selection.party[name] ?? 0}</output>
        <button
          type="button"
          aria-label={t('more.one')}
          aria-disabled={!canStep(name, 1)}
          onclick={() => step(name, 1)}
        >
          +
        </button>
      </span>
    </li>
  {/each}
</ul>
{#if selection.size >= selection.most}<p class="small" role="status">
    {t('max.reached', { n: selection.most })}
  </p>{/if}

<style>
  ul {
    display: grid;
    gap: var(--s4);
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s3);
  }
  div {
    display: grid;
    flex: 1 1 7rem;
    line-height: 1.35;
  }
  b {
    font: 700 var(--t-l) / 1.2 var(--display);
  }
  p {
    margin: 0;
  }
  [aria-disabled='true'] {
    opacity: 0.35;
    cursor: not-allowed;
  }
</style>
