<!-- The header's way back to the basket, and to an order that is still to be paid. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { now } from '$lib/api/now.svelte';
  import { t } from 'texts:base';
  import Exact from '$lib/components/Exact.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { basketItems, refreshBasket, syncBasket, unpaidItems } from './store.svelte';

  /** The basket page loads the holds itself. */
  let { isCurrent = false }: { isCurrent?: boolean } = $props();
  const items = $derived(basketItems().filter((item) => item.expiresAt));
  const active = $derived(items.filter((item) => (item.expiresAt ?? 0) > now()));
  const count = $derived(active.reduce((sum, item) => sum + (item.tickets ?? 0), 0));
  const unpaid = $derived(
    unpaidItems().find((item) => (item.paysUntil ?? 0) > now() && here.path !== `/o/${item.order}`),
  );

  // The gift shop writes to the storage without this store.
  $effect(() => void (here.path && refreshBasket()));
  onMount(() => {
    if (!isCurrent) void syncBasket();
  });
</script>

{#if unpaid}<a href="/o/{unpaid.order}#{unpaid.token}"><strong>{t('nav.unpaid')}</strong></a>{/if}
{#if items.length}
  <a href="/basket" aria-current={isCurrent ? 'page' : undefined}>
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M3 10h18l-2 10H5zM8 10l3-6m5 6-3-6" /></svg>
    <span class="name">{t('nav.basket')}</span>
    <span class="count" aria-hidden="true"><Exact text={String(count)} /></span>
    <span class="vh">{t('places.n', { n: count })}</span>
  </a>
{/if}

<style>
  .count {
    min-inline-size: 1.4rem;
    padding-inline: 0.3em;
    border-radius: 1rem;
    background: var(--ink);
    color: var(--ground);
    font: 700 var(--t-xs) / 1.4rem var(--text);
    text-align: center;
  }
  /* The name of the house leads to the programme too, and a phone has no room for both, or for the word. */
  @media (max-width: 30rem) {
    .icon {
      display: block;
      font-size: var(--t-m);
    }
    .name {
      position: absolute;
      inline-size: 1px;
      block-size: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    @supports selector(:has(a)) {
      :global(.top nav:has(a[href='/basket'], strong) > a[href='/']) {
        display: none;
      }
    }
  }
</style>
