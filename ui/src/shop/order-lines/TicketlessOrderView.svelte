<!-- The buyer's page for an order without places: extras that were bought later, or a donation. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { ofOrder } from '$lib/api/kept';
  import OrderReceiptSection from '$shop/orders/OrderReceiptSection.svelte';
  import type { OpenOrder } from '$shop/orders/open-order.svelte';
  import { orderLink } from '$shop/my-tickets/bookings';
  import { wear } from '$lib/components/brand.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import OrderLinesSection from './OrderLinesSection.svelte';
  import { t } from 'texts:lines+order';

  type Order = Schemas['Order'];
  type Props = {
    open: OpenOrder;
    order: Order;
    heading: string;
    progress: Snippet<[Order, string]>;
    refunds: Snippet<[Order]>;
  };
  let { open, order, heading, progress, refunds }: Props = $props();
  $effect(() => void wear(order.organization));
  /** This order's token does not open that of the tickets, but the account or a token in this browser does. */
  const tickets = $derived(order.adds_to && (!open.token || ofOrder(order.adds_to)) ? orderLink(order.adds_to) : '');
</script>

<section class="paper">
  <div class="wrap">
    <h1 data-state={order.state}>{heading}</h1>
    <p class="say" data-reference><Filled text={t('order.reference')} reference={order.booking_reference} /></p>
  </div>
</section>
<div class="wrap body">
  {@render progress(order, '')}
  <OrderLinesSection {open} {order} />
  {#if tickets}<p><a class="button" href={tickets}>{t('lines.tickets')}</a></p>{/if}
  {@render refunds(order)}
  <OrderReceiptSection {open} {order} isFolded={false} />
</div>

<style>
  .wrap {
    padding-block: var(--s4) var(--s6);
  }
  .body > :global(*) {
    max-inline-size: 56rem;
  }
</style>
