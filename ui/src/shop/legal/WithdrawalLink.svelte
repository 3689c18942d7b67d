<!-- On the order for a gift voucher: the way to withdraw while the period lasts, and afterwards when that was done. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { lastDay, receivedAt } from '$domain/legal/withdrawal-period';
  import { t } from 'texts:withdraw';

  type Props = { order: string; withdrawal: Schemas['Withdrawal']; token: string };
  let { order, withdrawal, token }: Props = $props();
</script>

{#if withdrawal.withdrawn_at}
  <p>{t('withdraw.received', { time: receivedAt(withdrawal.withdrawn_at) })}</p>
{:else if !['expired', 'closed'].includes(withdrawal.state)}
  <h2 class="rule">{t('withdraw.right')}</h2>
  {#if withdrawal.ends_at}<p>{t('withdraw.until', { day: lastDay(withdrawal.ends_at) })}</p>{/if}
  <p><a class="button" href="/withdraw?order={order}{token && `#${token}`}">{t('nav.withdraw')}</a></p>
{/if}
