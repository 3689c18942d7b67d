<!-- An order's extras, donations and gift voucher, with those of the orders that add to it. -->
<script lang="ts">
  import type { Schemas } from '../../api/client';
  import List from '../../lines/List.svelte';
  import { headingOf } from '../../lines/title';
  import { tell } from '../../lines/words';

  let { order, performanceOf }: { order: Schemas['Order']; performanceOf: (showtime: string) => string } = $props();
</script>

<section class="slip">
  <h2>{headingOf(order)}</h2>
  <List {order} {performanceOf} linkTo={(addition) => `/admin/order/${addition.order}`} />
  {#if order.adds_to}<p><a href="/admin/order/{order.adds_to}">{tell('lines.tickets')}</a></p>{/if}
</section>

<style>
  section {
    margin: 0;
    padding-block: var(--s3);
  }
  h2,
  p {
    margin-block: 0 var(--s1);
  }
</style>
