<!-- A refund that reduced an unpaid invoice. Only the rest of it, which the buyer had paid, is money that goes back. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { t } from 'texts:paying';
  import Exact from '$lib/components/Exact.svelte';

  let { refund, deducted }: { refund: Schemas['Refund']; deducted: Schemas['Money'] } = $props();
  const rest = $derived({ ...deducted, amount: refund.amount.amount - deducted.amount });
</script>

<div class="row">
  <strong class="num"><Exact text={money(deducted)} /></strong><span class="tag ok">{t('deducted')}</span>
</div>
{#if rest.amount}
  <div class="row">
    <strong class="num"><Exact text={money(rest)} /></strong>
    <span class="tag {refund.to_pay_out ? 'warn' : 'ok'}">
      {t(refund.to_pay_out ? 'refund.desk' : 'refund.done')}
    </span>
  </div>
{/if}
