<!-- Below a receipt, which stays as it was paid: what came back for refunded or resold tickets and lines, and what that leaves. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money, sum } from '$lib/i18n/format';
  import { t } from 'texts:order';
  import Exact from '$lib/components/Exact.svelte';

  let { refunds, total }: { refunds: Schemas['Refund'][]; total: Schemas['Money'] } = $props();
  const isForGoods = ({ id, part_of }: Schemas['Refund']) =>
    refunds.some((one) => one.id === (part_of ?? id) && (one.tickets.length || one.lines?.length));
  const returned = $derived(
    sum(
      refunds.filter(isForGoods).map(({ amount }) => amount),
      total.currency,
    ),
  );
</script>

{#if returned.amount}
  <table class="receipt">
    <tbody>
      <tr><th scope="row">{t('receipt.returned')}</th><td><Exact text="−{money(returned)}" /></td></tr>
      <tr class="all">
        <th scope="row">{t('receipt.left')}</th><td>
          <Exact text={money({ ...total, amount: total.amount - returned.amount })} />
        </td>
      </tr>
    </tbody>
  </table>
{/if}
