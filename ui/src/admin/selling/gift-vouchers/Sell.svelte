<!-- Sells a gift voucher without tickets, as an order of its own, and then shows it for printing. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { giftLineOf } from '$domain/order-lines/lines';
  import { Work } from '$lib/components/work.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import type { Offer } from '$admin/shared/order-lines/line-form';
  import SellAlone from '$admin/shared/order-lines/OrderLineSellDialog.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { word } from 'texts:admin-lines';

  let { isMain = false }: { isMain?: boolean } = $props();
  const work = new Work();
  let offer: Offer | undefined = $state.raw();
  /** The only rule without a reason that the quote below can break. */
  const lacksCurrency = $derived(work.problem?.code === 'rule-violated' && !work.problem.reason);

  /** The server decides the currency of an order without tickets, and a quote tells which it is. */
  async function open(): Promise<void> {
    const { total } = await given(client.POST('/api/v1/payment-options', { body: { gift: { amount: 1_000 } } }));
    offer = { currency: total.currency, performances: [], funds: [], hasGift: true };
  }
  function show(order: Schemas['Order']): void {
    offer = undefined;
    go(`/admin/gifts?code=${encodeURIComponent(giftLineOf(order)?.gift?.code ?? '')}`);
  }
</script>

<button class="button" class:main={isMain} type="button" onclick={() => work.do(open)}>{word('sell.gift')}</button>
{#if work.problem}<Refusal problem={work.problem} advice={lacksCurrency ? word('sell.gift.no_currency') : undefined} />{/if}
{#if offer}<SellAlone {offer} ondone={show} onno={() => (offer = undefined)} />{/if}
