<!-- Donating without buying anything. The order is the receipt. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import TicketlessPurchaseLayout from '$shop/order-lines/buying/TicketlessPurchaseLayout.svelte';
  import { t } from 'texts:buying';
  import { readFunds } from '$shop/order-lines/offers.svelte';
  import { houseName } from '$lib/components/brand.svelte';
  import DonationForm from './DonationForm.svelte';

  let { id: _ }: { id: string } = $props();
  let funds: Schemas['Fund'][] = $state.raw([]);
  let options: Schemas['PaymentOptions'] | undefined = $state.raw();

  async function read(organization: string | undefined): Promise<boolean> {
    funds = organization ? await readFunds(organization) : [];
    // Only a quote names the currency, and says whether a bank transfer is offered. Any amount does for that.
    const donations = funds.slice(0, 1).map(({ id, amounts }) => ({ fund: id, amount: amounts[0] ?? 1_000 }));
    if (donations.length) options = await given(client.POST('/api/v1/payment-options', { body: { donations } }));
    return funds.length > 0;
  }
</script>

<TicketlessPurchaseLayout offering="takes_donations" title={t('donate.title')} none={t('donate.none')} {read}>
  {#snippet children(organization)}
    <p class="say">{t('donate.lead', { house: houseName() })}</p>
    {#if options}<DonationForm {organization} {funds} {options} />{/if}
  {/snippet}
</TicketlessPurchaseLayout>
