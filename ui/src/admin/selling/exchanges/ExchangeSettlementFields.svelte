<!-- How the difference of an exchange comes about, and how it is paid or returned. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { includedReductions } from '$domain/orders/reductions';
  import { amountIn } from '$admin/kit/money/format';
  import RefundDestinationList from '$admin/selling/orders/RefundDestinationList.svelte';
  import Tenders from '$admin/shared/tenders/Tenders.svelte';
  import TillNote from '$admin/shared/tenders/TillNote.svelte';
  import RefundReasonField from '$admin/selling/unusual-refunds/RefundReasonField.svelte';
  import ExchangeCreditOffer from './ExchangeCreditOffer.svelte';
  import type { Settlement } from './settlement.svelte';
  import { t } from 'texts:admin-exchange';

  let { settlement = $bindable(), isAddition }: { settlement: Settlement; isAddition: boolean } = $props();
  const { preview, payment, amount, isCurrent } = $derived(settlement);
  const { currency } = $derived(settlement.order.total);
  const { customer } = $derived(settlement.order);
  let tenders: { focus: () => Promise<void> } | undefined = $state();
  const show = (value: number) => (isCurrent ? amountIn(currency)(value) : '–');
</script>

{#snippet line(name: string, value: number)}
  <p class="line"><span>{name}</span><span class="num"><Exact text={show(value)} /></span></p>
{/snippet}

{#if preview}
  <div>
    {@render line(t('swap.new_value'), preview.new_value.amount)}
    {#each includedReductions(preview.receipt ?? {}) as reduction, n (n)}
      <p class="line small dim">
        <span>{reduction.name}</span><span class="num"><Exact text={isCurrent ? reduction.amount : '–'} /></span>
      </p>
    {/each}
    {#if !isAddition}
      {@render line(t('swap.old_value'), -preview.old_value.amount)}
      {#if preview.kept.amount}{@render line(t('swap.kept'), preview.kept.amount)}{/if}
      <label class="line">
        <span>{t('swap.fee', { currency })}</span>
        <input
          class="input num"
          inputmode="decimal"
          autocomplete="off"
          placeholder="0"
          aria-invalid={settlement.feeAmount === undefined}
          bind:value={settlement.fee}
          onkeydown={(event) => event.key === 'Enter' && event.preventDefault()}
        />
      </label>
      {#if settlement.feeAmount === undefined}<p class="line small bad" role="alert">{t('swap.fee.wrong')}</p>{/if}
    {/if}
    {#if settlement.waivesDifference || preview.new_value.amount > preview.old_value.amount}
      <label class="check">
        <input type="checkbox" bind:checked={settlement.waivesDifference} />{t(
          isAddition ? 'swap.add.waive' : 'swap.waive',
        )}
      </label>
    {/if}
  </div>
  <div class="figure" role="status">
    {#if settlement.isOnInvoice}{t(amount > 0 ? 'swap.invoice.more' : 'swap.invoice.less')}
    {:else}{t(amount > 0 ? 'swap.take' : amount < 0 ? 'swap.return' : 'swap.even')}{/if}
    <b class="num" data-difference><Exact text={show(Math.abs(amount))} /></b>
  </div>
  {#if preview.new_value.amount < preview.old_value.amount}
    <label class="field">
      <span>{t('swap.lower')}</span>
      <select bind:value={settlement.lowerPrice}>
        {#each ['refund', 'credit', 'keep'] as const as one (one)}<option value={one}>
            {t(`swap.lower.${one}`)}
          </option>{/each}
      </select>
    </label>
  {/if}
  {#if !settlement.isOnInvoice}<RefundDestinationList
      returned={preview.returned}
      isStale={!isCurrent}
      isDisputed={!!settlement.order.balance?.disputed.amount}
    />{/if}
  {#if preview.extras?.length}
    {#await import('$domain/order-lines/ExchangeExtrasNotice.svelte') then { default: InExchange }}
      <InExchange extras={preview.extras} />
    {/await}
  {/if}
  {#if preview.returned?.to_pay_out.amount}
    <label class="check"><input type="checkbox" bind:checked={settlement.paysOutLater} />{t('swap.later')}</label>
  {/if}
  {#if payment}
    {#if customer && !payment.terms.out}<ExchangeCreditOffer
        id={customer}
        {payment}
        onused={() => tenders?.focus()}
      />{/if}
    {#key payment}<Tenders bind:this={tenders} {payment} isRestLarge={false} />{/key}
    <p class="small"><TillNote till={settlement.till} {payment} {currency} /></p>
  {/if}
  <RefundReasonField justification={settlement.justification} isPayout />
{:else}<p class="dim">{t(isAddition ? 'swap.add.hint' : 'swap.difference.hint')}</p>{/if}

<style>
  .line {
    display: flex;
    justify-content: space-between;
    align-items: center;
    gap: var(--s2);
    margin-block: 0 var(--s1);
  }
  .line input {
    inline-size: 6rem;
    text-align: end;
  }
  .figure {
    display: grid;
    padding: var(--s3) var(--s4);
    border-radius: var(--r-control);
    background: var(--ink);
    color: var(--card);
  }
  b {
    font-size: 2.25rem;
    line-height: 1.1;
  }
</style>
