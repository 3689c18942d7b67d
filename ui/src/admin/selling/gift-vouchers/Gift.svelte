<!-- One gift voucher: its balance, what can be done with it, and its history. `onchange` is given the voucher to show next. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { giftLineOf } from '$domain/order-lines/lines';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import GiftPayment from '$admin/selling/corrections/GiftVoucherPaymentSection.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import { spendable } from '$admin/shared/tenders/credit';
  import { printer, printOut } from '$admin/shared/printing/printer.svelte';
  import Receipts from '$admin/selling/receipts/ReceiptList.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import ChangeGift from './GiftVoucherChangeDialog.svelte';
  import { historyOf } from './history';
  import { isMasked } from './masked-code';
  import Printed from './Printed.svelte';
  import VoidGift from './GiftVoucherVoidDialog.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { type Key as GiftsKey, word } from 'texts:admin-gifts';

  let { id, onchange }: { id: string; onchange: (id: string) => void } = $props();
  let asks: 'block' | 'unblock' | 'replace' | 'void' | undefined = $state();
  const work = new Work();
  let gift: Schemas['GiftVoucher'] | undefined = $state.raw();
  const boughtBy = $derived(gift?.customer ? undefined : (gift?.voiding?.order ?? gift?.uses?.find(({ kind }) => kind === 'issued')?.order));

  const load = () => work.do(async () => (gift = await given(client.GET('/api/v1/gift-vouchers/{gift}', { params: { path: { gift: id } } }))));
  onMount(load);

  function changed(next = id): void {
    asks = undefined;
    if (next === id) void load();
    onchange(next);
  }
  async function print(): Promise<void> {
    // The message is kept on the order. The voucher is valid without it.
    const order = boughtBy ? await given(client.GET('/api/v1/orders/{order}', { params: { path: { order: boughtBy } } })).catch(() => undefined) : undefined;
    const message = order && (order.gift ?? giftLineOf(order)?.gift)?.message;
    // Ticket stock is laid out for tickets, so it gets an ordinary page.
    const paper = printer().paper === 'roll' ? 'roll' : 'a4';
    if (gift) void printOut(Printed, { gift, message, paper }, { ...printer(), paper });
  }
</script>

{#if work.problem}<Refusal problem={work.problem} retry={load} />
{:else if gift}
  {@const { currency } = gift}
  <div class="stack">
    <h2><Exact text={gift.code} /></h2>
    {#if gift.state !== 'active'}<p><span class="tag warn" data-state={gift.state}>{word(`gifts.state.${gift.state}`)}</span></p>{/if}
    <p><span class="dim">{word('gifts.balance')}</span><br /><b class="num" data-balance><Exact text={money({ amount: gift.balance, currency })} /></b></p>
    {#if gift.reserved && gift.state === 'active'}<p data-reserved><Filled text={word('gifts.reserved.more')} amount={money({ amount: gift.reserved, currency })} left={money({ amount: spendable(gift), currency })} /></p>{/if}
    {#if gift.withheld}
      <p data-withheld><Filled text={word(boughtBy ? 'gifts.withheld.bought' : 'gifts.withheld.more')} amount={money({ amount: gift.withheld, currency })} /> {#if boughtBy}<a href="/admin/order/{boughtBy}">{word('gifts.withheld.order')}</a>{/if}</p>
    {/if}
    {#if gift.customer}<p>{word('gifts.credit')} {#if may('sell')}<a href="/admin/customer/{gift.customer}">{word('gifts.customer')}</a>{/if}</p>{/if}
    {#if gift.note}<p>{gift.note}</p>{/if}
    {#if gift.reserved}<p>{#each gift.reserved_by ?? [] as order, n (order)}<a href="/admin/order/{order}">{word('gifts.reserved.order', { n: n + 1 })}</a><br />{/each}<span class="dim small">{word('gifts.reserved.locked')}</span></p>{/if}
    {#if gift.state === 'active' || gift.state === 'blocked'}
      {@const toggle = gift.state === 'active' ? 'block' : 'unblock'}
      {@const isVoidable = gift.voiding?.pay_out || gift.voiding?.order}
      {#if gift.balance && gift.state === 'active' && !isMasked(gift.code)}<button class="button" type="button" onclick={print}>{word('gifts.print')}</button>{/if}
      {#if may('sell')}<p class="row">
        <button class="button" type="button" onclick={() => (asks = toggle)}>{word(`gifts.${toggle}`)}</button>
        <button class="button" type="button" disabled={!!gift.reserved} onclick={() => (asks = 'replace')}>{word('gifts.replace')}</button>
        <button class="button" type="button" disabled={!isVoidable} onclick={() => (asks = 'void')}>{word('gifts.void')}</button>
      </p>{/if}
      {#if !isVoidable && !gift.reserved && !gift.withheld}<p class="dim small">{word('gifts.void.spent')}</p>{/if}
    {/if}
    <h3>{word('gifts.history')}</h3>
    <ol class="plain">
      {#each historyOf(gift) as entry, n (n)}
        {@const what = word(`gifts.entry.${entry.key}` as GiftsKey)}
        <li><span>{#if entry.href}<a href={entry.href}>{what}</a>{:else}{what}{/if}{#if entry.detail}<br /><span class="small">{entry.detail}</span>{/if}<br /><span class="dim small">{dateTime(entry.at)}</span></span>{#if entry.amount}<span class="num"><Exact text={money({ amount: entry.amount, currency })} /></span>{/if}</li>
      {/each}
    </ol>
    {#key gift}<Receipts source={boughtBy ? { order: boughtBy } : { gift: id }} />{/key}
    <GiftPayment gift={id} />
  </div>
  {#if asks === 'void'}{#if gift.voiding}<VoidGift {gift} voiding={gift.voiding} ondone={() => changed()} onno={() => (asks = undefined)} />{/if}
  {:else if asks}<ChangeGift {gift} action={asks} ondone={changed} onno={() => (asks = undefined)} />{/if}
{/if}

<style>
  b { font-size: var(--figure); line-height: 1.2; }
  li { display: flex; justify-content: space-between; gap: var(--s3); padding-block: var(--s2); border-block-start: 1px solid var(--hair); }
  li > :first-child { min-inline-size: 0; overflow-wrap: anywhere; }
  li > .num { flex: none; }
</style>
