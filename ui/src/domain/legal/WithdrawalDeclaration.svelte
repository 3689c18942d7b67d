<!-- What the sender of a withdrawal or cancellation has declared, and when it arrived. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { day } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { receivedAt } from './withdrawal-period';
  import { t } from 'texts:withdraw';

  let { notice }: { notice: Schemas['Termination'] } = $props();
  const { ends } = $derived(notice);
</script>

<p>
  <strong>{t(`withdraw.contract.${notice.contract}`)}</strong><br />
  {#if !ends}{t('withdraw.says')}
  {:else if ends === 'term' || ends === 'now'}{t(`withdraw.says.${ends}`)}
  {:else}<Filled text={t('withdraw.says.day')} day={day(ends, 'UTC')} />{/if}<br />
  <Exact text="{notice.name}, {notice.email}" /><br />
  {#if notice.reference}<Filled text={t('withdraw.says.reference')} entered={notice.reference} /><br />{/if}
  {#if notice.reason}<Filled text={t('withdraw.says.reason')} entered={notice.reason} /><br />{/if}
  <Filled text={t('withdraw.says.received')} time={receivedAt(notice.received_at)} />
</p>
