<!-- One dispute in a line: how much, how it stands, why, and until when to respond. -->
<script lang="ts">
  import type { Schemas } from '../../api/client';
  import { money } from '../../i18n/format';
  import { sayIf } from '../../i18n/words.svelte';
  import Exact from '../../parts/Exact.svelte';
  import Filled from '../../parts/Filled.svelte';
  import { dateTime } from '../days';
  import { word } from 'texts:admin-payments';

  let { dispute }: { dispute: Schemas['Dispute'] } = $props();
</script>

<span data-dispute={dispute.state}><strong><Exact text={money(dispute.amount)} />: {word(`dispute.${dispute.state}` as 'dispute.won')}</strong>
  · {sayIf(`dispute.why.${dispute.reason}`) ?? dispute.reason.replaceAll('_', ' ')}
  {#if dispute.state === 'needs_response' && dispute.respond_by}· {word('dispute.by', { when: dateTime(dispute.respond_by) })}{/if}
  · <span class="small reference"><Filled text={word('dispute.reference')} reference={dispute.reference} /></span></span>

<style>
  .reference { overflow-wrap: anywhere; }
</style>
