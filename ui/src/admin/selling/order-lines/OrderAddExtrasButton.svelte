<!-- On an order: sells extras for its tickets, if their performances have any. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { go } from '$lib/navigation/router.svelte';
  import { readOnSale, readOpenFunds } from '$admin/catalogue/extras/read-extras';
  import { Query } from '$admin/kit/query.svelte';
  import { type Offer, oncePerEvent } from '$admin/shared/order-lines/line-form';
  import OrderLineSellDialog from '$admin/shared/order-lines/OrderLineSellDialog.svelte';
  import { t } from 'texts:admin-lines';

  let { order, performanceOf }: { order: Schemas['Order']; performanceOf: (showtime: string) => string } = $props();
  let isOpen = $state(false);

  function booked() {
    const valid = order.tickets.filter(({ state }) => state === 'valid').map(({ showtime }) => showtime);
    const additions = (order.additions ?? []).filter(({ state }) => state !== 'failed' && state !== 'cancelled');
    const lines = [order, ...additions].flatMap((one) => one.lines ?? []);
    return [...new Set(valid)].map((id) => ({
      id,
      event: order.tickets.find(({ showtime }) => showtime === id)?.event ?? '',
      name: performanceOf(id),
      tickets: valid.filter((showtime) => showtime === id).length,
      owned: lines.filter(({ showtime }) => showtime === id),
    }));
  }
  const onSale = new Query(booked, async (dates): Promise<Offer | undefined> => {
    const all = await Promise.all(dates.map(async (date) => ({ ...date, extras: await readOnSale(date.id) })));
    const performances = oncePerEvent(all);
    if (!performances.length) return undefined;
    return { currency: order.total.currency, performances, funds: await readOpenFunds(), hasGift: false };
  });
  const offer = $derived(onSale.value);
</script>

{#if offer}
  <button class="button" type="button" onclick={() => (isOpen = true)}>{t('sell.later')}</button>
  {#if isOpen}
    <OrderLineSellDialog
      {offer}
      addsTo={order.id}
      ondone={({ id }) => go(`/admin/order/${id}`)}
      onno={() => (isOpen = false)}
    />
  {/if}
{/if}
