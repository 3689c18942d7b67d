<!-- How an order was paid, how money went back, and the credit that came of it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import type { Money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { amountIn } from '$admin/kit/money/format';
  import { methodName } from '$admin/kit/money/words';
  import { chargebackOwed, needsBreakdown, waysBack } from './balance';
  import { t } from 'texts:admin-orders';

  let { order }: { order: Schemas['Order'] } = $props();
  const { balance, credit, credit_withheld: withheld } = $derived(order);
  const writtenOff = $derived({
    ...order.total,
    amount: (balance?.unpaid_written_off.amount ?? 0) + (balance?.written_off ? chargebackOwed(order).amount : 0),
  });
</script>

{#snippet line(name: string, amount: Money, href?: string)}
  <div>
    <dt>
      {#if href}<a {href}>{name}</a>{:else}{name}{/if}
    </dt>
    <dd class="num"><Exact text={amountIn(amount.currency)(amount.amount)} /></dd>
  </div>
{/snippet}

{#if balance && needsBreakdown(balance)}
  <dl data-breakdown>
    {#each balance.paid as { method, amount } (method)}
      {@render line(t('order.balance.paid', { way: methodName(method) }), amount)}
    {/each}
    {#each waysBack(balance) as way (way)}
      {@render line(t(`order.balance.${way}`), { ...balance[way], amount: -balance[way].amount })}
    {/each}
    {#if balance.lost_donations.amount}{@render line(t('order.balance.lost_donations'), balance.lost_donations)}{/if}
    {#if writtenOff.amount}{@render line(t('order.balance.written_off'), writtenOff)}{/if}
  </dl>
  {#if balance.disputed.amount || withheld?.amount || credit?.length}
    <dl>
      {#if balance.disputed.amount}{@render line(t('order.balance.disputed'), balance.disputed)}{/if}
      {#if withheld?.amount}{@render line(
          t(order.gift ? 'order.balance.withheld.gift' : 'order.balance.withheld'),
          withheld,
        )}{/if}
      {#each credit ?? [] as { id, balance: left } (id)}
        {@render line(t('order.balance.credit'), left, `/admin/gifts/${id}`)}
      {/each}
    </dl>
  {/if}
{/if}

<style>
  dl {
    display: grid;
    gap: var(--s1);
    margin: var(--s2) 0 0;
    padding-block-start: var(--s2);
    border-block-start: 1px solid var(--hair);
  }
  div {
    display: flex;
    justify-content: space-between;
    gap: var(--s3);
  }
  dd {
    margin: 0;
    white-space: nowrap;
  }
</style>
