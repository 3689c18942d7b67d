<!-- What the sender of a withdrawal or cancellation has declared, and when it arrived. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { day } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { receivedAt } from './withdrawal-period';
  import { tell } from 'texts:withdraw';

  let { notice }: { notice: Schemas['Termination'] } = $props();
  const { ends } = $derived(notice);
</script>

<p>
  <strong>{tell(`withdraw.contract.${notice.contract}`)}</strong><br />
  {#if !ends}{tell('withdraw.says')}
  {:else if ends === 'term' || ends === 'now'}{tell(`withdraw.says.${ends}`)}
  {:else}<Filled text={tell('withdraw.says.day')} day={day(ends, 'UTC')} />{/if}<br />
  <Exact text="{notice.name}, {notice.email}" /><br />
  {#if notice.reference}<Filled text={tell('withdraw.says.reference')} entered={notice.reference} /><br />{/if}
  {#if notice.reason}<Filled text={tell('withdraw.says.reason')} entered={notice.reason} /><br />{/if}
  <Filled text={tell('withdraw.says.received')} time={receivedAt(notice.received_at)} />
</p>
