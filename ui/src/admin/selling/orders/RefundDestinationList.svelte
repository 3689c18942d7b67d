<!-- Where the money of a refund or an exchange goes, according to the server's preview. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { t } from 'texts:admin-orders';

  type Props = {
    returned: Schemas['ExchangeReturn'] | null | undefined;
    hidesDeducted?: boolean;
    isStale?: boolean;
    isDisputed?: boolean;
  };
  let { returned, hidesDeducted, isStale, isDisputed }: Props = $props();
  const WAYS = ['already_paid', 'to_card', 'to_gift_vouchers', 'deducted', 'to_pay_out'] as const;
</script>

{#each WAYS.filter((way) => way !== 'deducted' || !hidesDeducted) as way (way)}
  {#if returned?.[way].amount}
    {const text = $derived(t(way === 'to_card' && isDisputed ? 'owed.goes.to_card.disputed' : `owed.goes.${way}`))}
    <p data-returned={way}><Filled {text} amount={isStale ? '–' : money(returned[way])} /></p>
  {/if}
{/each}
