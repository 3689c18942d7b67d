<!-- What each performance costs, what is taken off, and the total with what it includes. -->
<script lang="ts">
  import type { Schemas } from '../api/client';
  import { feeName, money } from '../i18n/format';
  import { say } from '../i18n/words.svelte';
  import Exact from '../parts/Exact.svelte';
  import type { SummaryRow } from './quote.svelte';
  import { tell } from './words';

  type Props = {
    rows: SummaryRow[];
    receipt: Schemas['Receipt'];
    promo: string;
    discount: Schemas['Money'] | null | undefined;
  };
  let { rows, receipt, promo, discount }: Props = $props();
  /** Each hold's total has the fee per order in it, but an order pays that only once. */
  const waived = $derived(
    rows.reduce((sum, { total }) => sum + total.amount, 0) - (discount?.amount ?? 0) - receipt.total.amount,
  );
</script>

{#snippet row(name: string, amount: Schemas['Money'], style = '')}
  <tr class="small {style}"><th scope="row">{name}</th><td><Exact text={money(amount).replace('-', '−')} /></td></tr>
{/snippet}

<table class="receipt">
  <caption class="vh">{say('receipt')}</caption>
  <tbody>
    {#each rows as { text, total }, n (n)}{@render row(text, total)}{/each}
    {#if discount?.amount}{@render row(`${say('voucher')} ${promo}`, { ...discount, amount: -discount.amount })}{/if}
    {#if waived > 0}{@render row(tell('fees.waived'), { ...receipt.total, amount: -waived })}{/if}
    <tr class="all">
      <th scope="row">{tell('total.all')}</th><td data-total><Exact text={money(receipt.total)} /></td>
    </tr>
    {#each receipt.fees as { name, amount }, n (n)}{@render row(
        say('including', { name: feeName(name) }),
        amount,
        'dim',
      )}{/each}
    {#each receipt.taxes as { name, amount }, n (n)}{@render row(say('including', { name }), amount, 'dim')}{/each}
  </tbody>
</table>

<style>
  .receipt :global(.small > *) {
    padding-block: var(--s1);
  }
  .receipt td[data-total] {
    font: 750 var(--t-xl) / 1.1 var(--display);
  }
</style>
