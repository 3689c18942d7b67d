<!-- What is open between an order and the bank: a transfer that is awaited or never came, and money to send back. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import { may } from '$admin/shared/session/session.svelte';
  import { awaitsTransfer, transferDue } from '$admin/shared/orders/owed';
  import { word } from 'texts:admin-orders';

  let { order, onrecord }: { order: Schemas['Order']; onrecord: () => void } = $props();
  const { transfer } = $derived(order);
  const until = $derived(order.payments[0]?.pays_until);
</script>

{#snippet record()}{#if may('bank')}<button class="button push" type="button" onclick={onrecord}>{word('owed.transfer.record')}</button>{/if}{/snippet}

{#if transfer && awaitsTransfer(order)}
  <div class="note warn row" data-transfer>
    <p><strong><Filled text={word('owed.transfer.more')} amount={money(transfer.amount)} reference={transfer.reference} /></strong><br />
      {#if transfer.received.amount}<Filled text={word('owed.transfer.received')} amount={money(transfer.received)} />{/if}
      {#if transfer.pay_by}<Filled text={word('owed.transfer.by')} when={dateTime(transfer.pay_by)} />{/if}
      {#if until}<Filled text={word(order.gift ? 'owed.transfer.until.gift' : 'owed.transfer.until')} when={dateTime(until)} />{/if}</p>
    {@render record()}
  </div>
{:else if order.to_return?.amount}
  <div class="note warn row"><strong><Filled text={word('owed.return')} amount={money(order.to_return)} /></strong>{#if may('bank')}<a class="button push" href="/admin/bank">{word('owed.return.do')}</a>{/if}</div>
{:else if order.state === 'failed' && transferDue(order)}
  <div class="note row"><p>{word('owed.transfer.late')}</p>{@render record()}</div>
{/if}

<style>
  p { flex: 1 1 16rem; max-inline-size: none; }
</style>
