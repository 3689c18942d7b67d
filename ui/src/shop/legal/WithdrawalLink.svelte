<!-- On the order for a gift voucher: the way to withdraw while the period lasts, and afterwards when that was done. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { say } from '$lib/i18n/words.svelte';
  import { lastDay, receivedAt } from '$domain/legal/withdrawal-period';
  import { tell } from 'texts:withdraw';

  type Props = { order: string; withdrawal: Schemas['Withdrawal']; token: string };
  let { order, withdrawal, token }: Props = $props();
</script>

{#if withdrawal.withdrawn_at}
  <p>{tell('withdraw.received', { time: receivedAt(withdrawal.withdrawn_at) })}</p>
{:else if !['expired', 'closed'].includes(withdrawal.state)}
  <h2 class="rule">{tell('withdraw.right')}</h2>
  {#if withdrawal.ends_at}<p>{tell('withdraw.until', { day: lastDay(withdrawal.ends_at) })}</p>{/if}
  <p><a class="button" href="/withdraw?order={order}{token && `#${token}`}">{say('nav.withdraw')}</a></p>
{/if}
