<!-- The extras on a show's card under "My tickets". -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { lineName } from '$domain/order-lines/lines';
  import { toCollect } from '$domain/order-lines/line-status';
  import { t } from 'texts:lines';

  let { order, showtime }: { order: Schemas['Order']; showtime: string } = $props();
  const extras = $derived(toCollect(order, showtime).map(lineName));
</script>

{#if extras.length}
  <p class="small" data-to-collect>
    <strong>{t('lines.to_collect')}</strong>
    {#each extras as extra, n (n)}<br />{extra}{/each}
  </p>
{/if}
