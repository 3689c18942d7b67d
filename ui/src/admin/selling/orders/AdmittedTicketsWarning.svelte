<!-- Warns that tickets which are about to be refunded have been used. -->
<script lang="ts">
  import type { Ticket } from '$admin/shared/orders/ticket-groups';
  import { t } from 'texts:admin-orders';

  let { tickets }: { tickets: Ticket[] } = $props();
  const n = $derived(tickets.filter(({ inside_since, left_at }) => inside_since ?? left_at).length);
</script>

{#if n}<p class="note warn" role="alert"><strong>{t('order.admitted.warning', { n })}</strong></p>{/if}
