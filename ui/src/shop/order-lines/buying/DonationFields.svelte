<!-- A donation to each of a house's funds. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import DonationAmountPicker from './DonationAmountPicker.svelte';

  type Given = Schemas['NewDonation'][];
  type Props = {
    funds: Schemas['Fund'][];
    currency: string;
    donations: Given;
    onchange: (donations: Given) => void;
  };
  let { funds, currency, donations, onchange }: Props = $props();
  const fields: Record<string, ReturnType<typeof DonationAmountPicker> | undefined> = $state({});

  const give = (fund: string, amount: number) =>
    onchange([...donations.filter((one) => one.fund !== fund), ...(amount ? [{ fund, amount }] : [])]);

  /** Says whether an amount has to be corrected before paying. */
  export const finish = (): boolean => funds.some(({ id }) => fields[id]?.finish());
</script>

{#each funds as fund (fund.id)}
  <DonationAmountPicker
    bind:this={fields[fund.id]}
    {fund}
    {currency}
    amount={donations.find((one) => one.fund === fund.id)?.amount ?? 0}
    onchange={(amount) => give(fund.id, amount)}
  />
{/each}
