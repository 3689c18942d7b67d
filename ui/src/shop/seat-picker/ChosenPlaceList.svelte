<!-- The chosen places, each with its ticket type and price. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { money, sum } from '$lib/i18n/format';
  import { t } from 'texts:base';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import UsualPrice from '$lib/components/UsualPrice.svelte';
  import { cost, type Line } from '$domain/seat-map/cart';
  import { COMPANION, RESTRICTED, WHEELCHAIR } from '$domain/seat-map/house';
  import { placesOf } from '$domain/seat-map/party';
  import { inWords } from '$domain/showtimes/rows';
  import type { Selection } from './selection.svelte';

  let { selection }: { selection: Selection } = $props();

  // Fetched while the buyer looks at their seats, so that the basket opens without a wait.
  onMount(() => void import('$shop/pages/BasketPage.svelte').catch(() => undefined));

  function remove(line: Line): void {
    const rest = selection.lines.map((one) => (one === line ? { ...one, quantity: one.quantity - 1 } : one));
    selection.choose(placesOf(rest));
  }
</script>

<ul class="plain small" aria-label={t('cart')} data-chosen>
  {#each selection.lines as line (line.key)}
    {const name = $derived(line.area === undefined ? inWords([line.label]).join() : `${line.quantity} × ${line.label}`)}
    {const notes = $derived([
      line.attributes & WHEELCHAIR && t('seat.wheelchair'),
      line.attributes & COMPANION && t('seat.companion'),
      line.attributes & RESTRICTED && t('seat.restricted'),
    ])}
    {const own = $derived(selection.charged.filter(({ key }) => key === line.key))}
    {const usual = $derived(cost({ ...line, type: line.type.usual ?? line.type }))}
    {const price = $derived(sum(own.map(cost), usual.currency))}
    <li>
      <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="m6 12.500 4 4L18 8" /></svg>
      <div>
        <strong><Exact text={name} /></strong><br />
        <span class="dim">{[inLanguage(line.type.name), ...notes].filter(Boolean).join(', ')}</span>
      </div>
      {#if price.amount < usual.amount}<UsualPrice price={money(usual, true)} />{/if}
      <Exact text={money(price, true)} />
      <button class="round" type="button" aria-label="{t('remove')}: {name}" onclick={() => remove(line)}>
        <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M6 6l12 12M18 6 6 18" /></svg>
      </button>
    </li>
  {/each}
</ul>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s3);
    padding-block: var(--s1);
    line-height: 1.3;
  }
  li > .icon {
    padding: 0.25rem;
    border-radius: 50%;
    background: var(--ok);
    color: var(--ground);
    font-size: 1.4rem;
    stroke-width: 3;
  }
  div {
    flex: 1 1 5rem;
  }
  .round {
    background: none;
  }
</style>
