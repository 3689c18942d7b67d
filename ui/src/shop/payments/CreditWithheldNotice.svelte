<!-- Credit, or the gift voucher that the order bought, that cannot be spent while the order's payment is disputed. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { t } from 'texts:paying';

  let { order }: { order: Schemas['Order'] } = $props();
</script>

{#if order.credit_withheld}
  <div class="note warn no-print" data-withheld>
    <h2><Filled text={t(order.gift ? 'withheld.gift' : 'withheld')} sum={money(order.credit_withheld)} /></h2>
    <p>{t(order.gift ? 'withheld.gift.more' : 'withheld.more')}</p>
  </div>
{/if}
