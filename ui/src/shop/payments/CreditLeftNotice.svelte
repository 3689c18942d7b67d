<!-- What can still be spent of a gift voucher that paid for an order, or that its refund went to. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Money, money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { t } from 'texts:paying';

  /** `children` name the voucher, where the balance stands by itself. */
  let { order, code, children }: { order: Schemas['Order']; code: string; children?: Snippet } = $props();
  const { organization } = $derived(order);
  const listed = $derived(order.credit?.find((credit) => credit.code === code)?.balance);

  /** The order lists only its own spendable credit, so it does not tell a spent voucher from a blocked or withheld one. */
  async function lookUp(): Promise<Money | undefined> {
    const request = client.POST('/api/v1/gift-balance', { body: { organization, code } });
    const found = await given(request).catch(() => undefined);
    return found?.state === 'active' && (found.balance.amount || !found.withheld) ? found.balance : undefined;
  }
</script>

{#await listed ?? lookUp() then left}
  {#if left}
    <div class={{ note: children }} data-credit-left>
      {@render children?.()}
      <strong>
        {#if left.amount}<Filled text={t('credited.left')} sum={money(left)} />{:else}{t('credited.spent')}{/if}
      </strong>
    </div>
  {/if}
{/await}
