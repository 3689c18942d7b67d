<!-- The disputes that are not decided yet, for the day's page. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { tell } from 'texts:admin';
  import Dispute from '$admin/selling/disputes/Dispute.svelte';
  import { isOnlyRefunded } from '$admin/selling/disputes/dashboard-refunds';
  import { word } from 'texts:admin-payments';

  let { orders, more }: { orders: Schemas['DisputedOrder'][]; more: boolean } = $props();
  const disputed = $derived(orders.filter((order) => !isOnlyRefunded(order)));
</script>

<section class="note bad" aria-labelledby="disputes">
  <h2 id="disputes">{word(disputed.length === orders.length ? 'disputes' : disputed.length ? 'disputes.and_refunds' : 'disputes.refunds', { n: `${orders.length}${more ? '+' : ''}` })}</h2>
  {#each orders as { order, disputes, repaid_twice: twice } (order)}
    <p>{#each disputes as dispute (dispute.reference)}<Dispute {dispute} />{' · '}{/each}{#if twice?.amount}<strong><Filled text={word('dispute.twice.short')} amount={money(twice)} /></strong>{' · '}{/if}<a href="/admin/order/{order}">{tell('trouble.order')}</a></p>
  {/each}
  {#if disputed.some(({ disputes }) => disputes.some(({ state }) => state !== 'lost'))}<p class="small">{word('dispute.more')}</p>{/if}
  {#if disputed.some(({ disputes, repaid_twice: twice }) => !twice?.amount && disputes.some(({ state }) => state === 'lost'))}<p class="small">{word('dispute.lost.open')}</p>{/if}
  {#if orders.some(({ repaid_twice: twice }) => twice?.amount)}<p class="small">{word('dispute.twice.open')}</p>{/if}
  {#if disputed.length < orders.length}<p class="small">{word('dispute.dashboard.open')}</p>{/if}
</section>
