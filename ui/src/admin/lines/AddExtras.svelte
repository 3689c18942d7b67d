<!-- On an order: sells extras for its tickets, if their performances have any. -->
<script lang="ts">
  import type { Schemas } from '../../api/client';
  import { go } from '../../router.svelte';
  import { readOnSale, readOpenFunds } from '../extras/read';
  import type { Offer } from './form';
  import SellAlone from './SellAlone.svelte';
  import { word } from 'texts:admin-lines';

  let { order, performanceOf }: { order: Schemas['Order']; performanceOf: (showtime: string) => string } = $props();
  let offer: Offer | undefined = $state.raw();
  let isOpen = $state(false);

  async function read(): Promise<Offer | undefined> {
    const valid = order.tickets.filter(({ state }) => state === 'valid').map(({ showtime }) => showtime);
    const additions = (order.additions ?? []).filter(({ state }) => state !== 'failed' && state !== 'cancelled');
    const lines = [order, ...additions].flatMap((one) => one.lines ?? []);
    const all = await Promise.all(
      [...new Set(valid)].map(async (id) => ({
        id,
        name: performanceOf(id),
        tickets: valid.filter((showtime) => showtime === id).length,
        owned: lines.filter(({ showtime }) => showtime === id),
        extras: await readOnSale(id),
      })),
    );
    const performances = all.filter(({ extras }) => extras.length);
    if (!performances.length) return undefined;
    return { currency: order.total.currency, performances, funds: await readOpenFunds(), hasGift: false };
  }
  $effect(() => {
    let isStale = false;
    read().then(
      (found) => isStale || (offer = found),
      () => undefined,
    );
    return () => void (isStale = true);
  });
</script>

{#if offer}
  <button class="button" type="button" onclick={() => (isOpen = true)}>{word('sell.later')}</button>
  {#if isOpen}
    <SellAlone {offer} addsTo={order.id} ondone={({ id }) => go(`/admin/order/${id}`)} onno={() => (isOpen = false)} />
  {/if}
{/if}
