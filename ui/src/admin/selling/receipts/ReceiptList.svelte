<!-- The receipts of an order or a gift voucher, each with a button to print it. Create it again when they change. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { amountIn } from '$admin/kit/money/format';
  import { dateTime } from '$admin/kit/time/days';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { receiptKind } from './receipt-title';
  import { loadReceipts, printReceipt, type ReceiptSource } from './print-receipts';
  import { t } from 'texts:admin-receipts';

  let { source }: { source: ReceiptSource } = $props();
  const list = Query.of(() => loadReceipts(source));
  const receipts = $derived(list.value ?? []);
</script>

{#if list.problem}<Refusal problem={list.problem} retry={list.reload} />{/if}
{#if receipts.length}
  {#if 'order' in source}<h2 class="rule">{t('receipts')}</h2>{:else}<h3>{t('receipts')}</h3>{/if}
  <ul class="plain" data-receipts>
    {#each receipts as receipt (receipt.number)}
      <li>
        <span>
          {t(`receipts.kind.${receiptKind(receipt)}`)}, <Exact
            text={amountIn(receipt.currency)(receipt.total + receipt.rounding)}
          /><br />
          <span class="dim small">{dateTime(receipt.at)}</span>
        </span>
        <button class="button" type="button" onclick={() => printReceipt(receipt)}>{t('receipts.print')}</button>
      </li>
    {/each}
  </ul>
{/if}

<style>
  li {
    display: flex;
    justify-content: space-between;
    align-items: center;
    gap: var(--s3);
    padding-block: var(--s2);
    border-block-end: 1px solid var(--hair);
  }
  button {
    flex: none;
  }
</style>
