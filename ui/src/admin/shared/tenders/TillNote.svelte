<!-- Which till the money counts in, or a link to open one. -->
<script lang="ts">
  import { may, usesOtherRegister } from '$admin/shared/session/session.svelte';
  import type { Payment } from './payment.svelte';
  import type { OwnTill } from './till.svelte';
  import { word } from 'texts:admin-paying';

  /** `payment` is the one that `Tenders` shows beside this, which says for itself if its cash needs a till. */
  let { till, currency, payment }: { till: OwnTill; currency: string; payment?: Payment } = $props();
  const isSaidAlready = $derived(!!payment?.cash && till.isMissing(currency));
  const open = $derived(till.of(currency));
  const other = $derived(till.current?.till);
</script>

{#if open}<span class="dim" data-till="open">{word('tender.till')}: <a href="/admin/till">{open.desk}</a></span>
{:else if other}<span class="dim" data-till="other">{word('tender.till.other', { currency: other.currency })}</span>
{:else if till.current && !isSaidAlready && may('sell') && !usesOtherRegister()}<span class="dim" data-till="none">{word('tender.till.none')} <a href="/admin/till">{word('tender.till.open')}</a></span>{/if}
