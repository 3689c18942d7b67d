<!-- The orders whose transfer has not arrived, the oldest first. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { say } from '$lib/i18n/words.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import { transferDue } from '$admin/shared/orders/owed';
  import Table from '$admin/selling/orders/Table.svelte';
  import { word } from 'texts:admin-orders';
  import Refusal from '$admin/kit/Refusal.svelte';

  const list = new Paged<Schemas['Order']>((query) => given(client.GET('/api/v1/awaited-transfers', { params: { query } })));
  onMount(() => void list.load());
</script>

<p class="lead">{word('orders.tab.transfers.more')}</p>
{#if list.problem}<Refusal problem={list.problem} retry={() => list.load()} />
{:else if !list.items}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{:else if !list.items.length && !list.next}<div class="card empty"><p>{word('orders.tab.transfers.none')}</p></div>
{:else}
  <div class="stacked"><Table orders={list.items} owed={{ name: word('owed.unpaid'), of: (order) => transferDue(order) ?? order.total }} /></div>
  {#if list.next}<p class="next"><button class="button" type="button" onclick={() => list.more()}>{say('more')}</button></p>{/if}
{/if}

<style>
  .next { margin-block-start: var(--s4); }
</style>
