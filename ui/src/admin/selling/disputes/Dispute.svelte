<!-- One dispute in a line: how much, how it stands, why, and until when to respond. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import { isDashboardRefund } from './dashboard-refunds';
  import { word } from 'texts:admin-payments';

  let { dispute }: { dispute: Schemas['Dispute'] } = $props();
</script>

<span data-dispute={dispute.state}><strong><Exact text={money(dispute.amount)} />: {word(!isDashboardRefund(dispute) ? (`dispute.${dispute.state}` as 'dispute.won') : dispute.state === 'lost' ? 'dispute.dashboard.made' : 'dispute.dashboard.failed')}</strong>
  {#if !isDashboardRefund(dispute)}· {sayIf(`dispute.why.${dispute.reason}`) ?? dispute.reason.replaceAll('_', ' ')}{/if}
  {#if dispute.state === 'needs_response' && dispute.respond_by}· {word('dispute.by', { when: dateTime(dispute.respond_by) })}{/if}
  · <span class="small reference"><Filled text={word('dispute.reference')} reference={dispute.reference} /></span></span>

<style>
  .reference { overflow-wrap: anywhere; }
</style>
