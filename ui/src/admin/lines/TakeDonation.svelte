<!-- Takes a donation without tickets, if the house has an open fund. -->
<script lang="ts">
  import { client, given } from '../../api/client';
  import { Work } from '../../parts/work.svelte';
  import { go } from '../../router.svelte';
  import { readOpenFunds } from '../extras/read';
  import Refusal from '../Refusal.svelte';
  import type { Offer } from './form';
  import SellAlone from './SellAlone.svelte';
  import { word } from 'texts:admin-lines';

  const reading = readOpenFunds().catch(() => []);
  const work = new Work();
  let offer: Offer | undefined = $state.raw();

  /** The server decides the currency of a donation by itself, and a quote tells which it is. */
  async function open(): Promise<void> {
    const funds = await reading;
    const donations = funds.slice(0, 1).map(({ id }) => ({ fund: id, amount: 1_000 }));
    const { total } = await given(client.POST('/api/v1/payment-options', { body: { donations } }));
    offer = { currency: total.currency, performances: [], funds, hasGift: false };
  }
</script>

{#await reading then funds}
  {#if funds.length}
    <button class="button" type="button" onclick={() => work.do(open)}>{word('sell.donation')}</button>
  {/if}
{/await}
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if offer}<SellAlone {offer} ondone={({ id }) => go(`/admin/order/${id}`)} onno={() => (offer = undefined)} />{/if}
