<!-- What will happen to an order if a transfer of this amount is put towards it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { transferDue } from '$admin/shared/orders/owed';
  import { word } from 'texts:admin-orders';

  let { order, amount }: { order: Schemas['Order']; amount: number } = $props();
  const due = $derived(transferDue(order) ?? order.total);
  const difference = $derived(money({ ...due, amount: Math.abs(amount - due.amount) }));
  const paid = $derived(order.unpaid?.amount ? 'invoice' : order.gift ? 'gift' : !order.items.length ? 'invoice' : order.state === 'failed' ? 'late' : 'tickets');
</script>

{#if amount < due.amount}<Filled text={word('owed.effect.short')} amount={difference} />
{:else}{word(`owed.effect.${paid}`)} {#if amount > due.amount}<Filled text={word('owed.effect.over')} amount={difference} />{/if}{/if}
