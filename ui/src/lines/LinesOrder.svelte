<!-- The buyer's page for an order without places: extras that were bought later, or a donation. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Schemas } from '../api/client';
  import { ofOrder } from '../api/kept';
  import { say } from 'texts:order';
  import Bill from '../pages/order/Bill.svelte';
  import type { OpenOrder } from '../pages/order/open-order.svelte';
  import { orderLink } from '../pages/tickets/bookings';
  import { wear } from '../parts/brand.svelte';
  import Filled from '../parts/Filled.svelte';
  import Section from './Section.svelte';
  import { tell } from 'texts:lines';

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
    <p class="say" data-reference><Filled text={say('order.reference')} reference={order.booking_reference} /></p>
  </div>
</section>
<div class="wrap body">
  {@render progress(order, '')}
  <Section {open} {order} />
  {#if tickets}<p><a class="button" href={tickets}>{tell('lines.tickets')}</a></p>{/if}
  {@render refunds(order)}
  <Bill {open} {order} isFolded={false} />
</div>

<style>
  .wrap {
    padding-block: var(--s4) var(--s6);
  }
  .body > :global(*) {
    max-inline-size: 56rem;
  }
</style>
