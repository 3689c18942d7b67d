<!-- Below a receipt: what gift vouchers paid of it, and what was left to pay otherwise. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money, sum } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { tell } from './words';

  let { order }: { order: Schemas['Order'] } = $props();
  const gifts = $derived(order.payments.filter((one) => one.kind === 'gift' && one.amount.amount > 0));
  const others = $derived(order.payments.filter((one) => one.kind !== 'gift' && one.state !== 'voided'));
  const rest = $derived(sum(others.map((one) => one.amount), order.total.currency));
  const returned = $derived(-(order.exchanges ?? []).reduce((all, { difference }) => all + Math.min(0, difference.amount), 0));
</script>

{#if gifts.length}
  <table class="receipt" data-tenders>
    <caption class="vh">{tell('tenders')}</caption>
    <tbody>
      {#each gifts as gift, n (n)}
        <tr><th scope="row">{say('gift')}<br /><span class="small dim"><Exact text={gift.reference ?? ''} />{#if gift.state !== 'captured'}<br />{tell(gift.state === 'voided' ? 'tenders.back' : 'tenders.reserved')}{/if}</span></th><td><Exact text={money(gift.amount)} /></td></tr>
      {/each}
      {#if rest.amount}<tr><th scope="row">{tell(others[0]?.method === 'transfer' ? 'way.transfer' : 'tenders.rest')}</th><td><Exact text={money(rest)} /></td></tr>{/if}
      {#if returned}<tr><th scope="row">{tell('tenders.exchanged')}</th><td><Exact text="−{money({ ...rest, amount: returned })}" /></td></tr>{/if}
    </tbody>
  </table>
{/if}
