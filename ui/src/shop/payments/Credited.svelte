<!-- The gift vouchers that a refund went to, and what a chargeback had returned before it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import Copy from './Copy.svelte';
  import CreditLeft from './CreditLeftNotice.svelte';
  import { tell } from './words';

  let { order, refund }: { order: Schemas['Order']; refund: Schemas['Refund'] } = $props();
  const isLatestFor = (code: string): boolean => order.refunds.filter(({ credited }) => credited?.some((one) => one.code === code)).at(-1)?.id === refund.id;
</script>

{#each refund.credited ?? [] as { code, amount, hidden }, n (n)}
  {#if hidden}<p data-credited="hidden"><Filled text={tell('credited.hidden')} sum={money(amount)} ending={code.replace('…', '')} /></p>
  {:else}
    <div class="row note" data-credited><div><span><Filled text={tell('credited')} sum={money(amount)} {code} /></span>{#if isLatestFor(code)}<CreditLeft {order} {code} />{/if}</div><Copy what={tell('gift.code')} value={code} /></div>
  {/if}
{/each}
{#if refund.charged_back}<p class="note"><Filled text={tell('charged_back')} sum={money(refund.charged_back)} /></p>{/if}
