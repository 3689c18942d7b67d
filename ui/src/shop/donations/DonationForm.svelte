<!-- How much to give, and to which funds. -->
<script lang="ts">
  import { campaign } from '$lib/api/campaign';
  import { client, given, type Schemas } from '$lib/api/client';
  import DonationFields from '$shop/order-lines/buying/DonationFields.svelte';
  import PayerForm, { type Placing } from '$shop/order-lines/buying/PayerForm.svelte';
  import { t } from 'texts:buying';
  import { brand, houseName, ofHouse } from '$lib/components/brand.svelte';

  type Props = { organization: string; funds: Schemas['Fund'][]; options: Schemas['PaymentOptions'] };
  let { organization, funds, options }: Props = $props();

  let donations: Schemas['NewDonation'][] = $state.raw([]);
  let amounts: ReturnType<typeof DonationFields> | undefined = $state();
  let isMissing = $state(false);
  const total = $derived({ ...options.total, amount: donations.reduce((sum, { amount }) => sum + amount, 0) });

  function findMissing(): string | undefined {
    isMissing = !total.amount;
    return isMissing ? '[data-fund] :is(button, input)' : undefined;
  }
  const labelFor = (method: string) =>
    total.amount ? t(method === 'transfer' ? 'donate.transfer' : 'donate.pay') : t('nav.donate');
  const place = ({ headers, ...body }: Placing) =>
    given(client.POST('/api/v1/donation-orders', { headers, body: { ...body, ...campaign, donations } }));
</script>

<PayerForm
  {organization}
  buying="donation"
  wanted={donations}
  {total}
  transfer={options.transfer}
  texts={{ emailHint: t('donate.email.hint'), name: t('donate.name'), none: t('donate.none') }}
  needsCorrection={() => !!amounts?.finish()}
  {findMissing}
  {labelFor}
  {place}
>
  <DonationFields
    bind:this={amounts}
    {funds}
    currency={total.currency}
    {donations}
    onchange={(changed) => ([donations, isMissing] = [changed, false])}
  />
  {#if isMissing}<p class="note bad" role="alert">{t('donate.amount.missing')}</p>{/if}
  {#snippet terms(button)}
    {@render button()}
    <p class="small dim">
      {t('donate.to', { house: brand()?.seller?.name ?? houseName() })}
      <a href="/privacy{ofHouse()}" target="_blank">{t('nav.privacy')}</a>
    </p>
  {/snippet}
</PayerForm>
