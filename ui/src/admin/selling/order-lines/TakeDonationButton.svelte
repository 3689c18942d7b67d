<!-- Takes a donation without tickets, if the house has an open fund. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import { readOpenFunds } from '$admin/catalogue/extras/read-extras';
  import Refusal from '$admin/kit/Refusal.svelte';
  import type { Offer } from '$admin/shared/order-lines/line-form';
  import OrderLineSellDialog from '$admin/shared/order-lines/OrderLineSellDialog.svelte';
  import { t } from 'texts:admin-lines';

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
    <button class="button" type="button" onclick={() => work.do(open)}>{t('sell.donation')}</button>
  {/if}
{/await}
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if offer}<OrderLineSellDialog
    {offer}
    ondone={({ id }) => go(`/admin/order/${id}`)}
    onno={() => (offer = undefined)}
  />{/if}
