<!-- The frame of every exchange: what changes on the left, the difference on the right, and one button. -->
<script lang="ts">
  import { onMount, type Snippet, tick, untrack } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { list, money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { openAtTop } from '$admin/kit/open-dialog';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { textOf } from '$admin/kit/money/amounts';
  import { printer } from '$admin/shared/printing/printer.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import ExchangeSettlementFields from './ExchangeSettlementFields.svelte';
  import { type Change, type Exchanged, Settlement } from './settlement.svelte';
  import { t } from 'texts:admin+admin-exchange+admin-paying';

  type Props = {
    order: Schemas['Order'];
    title: string;
    /** Undefined until there is something to exchange. */
    change: Change | undefined;
    fee?: number;
    warning?: string;
    isWide?: boolean;
    /** Whether tickets are only added. */
    isAddition?: boolean;
    /** Whether the clerk has picked seats, which no field tells of. */
    hasPicked?: boolean;
    children: Snippet;
    ondone: (exchanged: Exchanged) => void;
    onclose: () => void;
  };
  let {
    order,
    title,
    change,
    fee = 0,
    warning,
    isWide,
    isAddition = false,
    hasPicked = false,
    children,
    ondone,
    onclose,
  }: Props = $props();
  let settlement = $state(
    new Settlement(
      untrack(() => order),
      () => change,
    ),
  );
  let dialog: HTMLDialogElement;
  let prints = $state(printer().afterSale);
  let isEdited = $state(false);
  let isAsking = $state(false);
  let askedFrom: Element | null = null;
  const { problem, isBusy, isCurrent, amount } = $derived(settlement);
  const isOverLimit = $derived(['too-many-for-buyer', 'too-many-places'].includes(problem?.code ?? ''));
  const words = $derived(isAddition ? 'swap.add' : 'swap');
  const action = $derived.by(() => {
    if (!isCurrent || !amount || settlement.isOnInvoice) return t(`${words}.do`);
    if (amount > 0) return t(`${words}.do.take`);
    return t(
      settlement.paysOutLater && settlement.preview?.returned?.to_pay_out.amount ? 'swap.do.later' : 'swap.do.return',
    );
  });
  const ways = $derived([...new Set(settlement.payment?.tenders.map(({ method }) => t(`tender.${method}`)))]);

  onMount(() => {
    const isComplimentary = order.payments[0]?.kind === 'comp';
    settlement.waivesDifference = isComplimentary;
    if (fee && !isComplimentary) settlement.fee = textOf(fee, order.total.currency);
    openAtTop(dialog);
  });

  function askToClose(event: Event): void {
    if (!isBusy && !isEdited && !hasPicked && !settlement.payment?.parts.length) return;
    event.preventDefault();
    if (!isBusy) [askedFrom, isAsking] = [document.activeElement, true];
  }
  /** Browsers let a page refuse `cancel` only once in a row, but the key every time. */
  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || event.defaultPrevented) return;
    if (!isAsking) return askToClose(event);
    // The question's own `close` event can come after the next key, which would then close the whole dialog.
    event.preventDefault();
    void carryOn();
  }
  async function carryOn(): Promise<void> {
    isAsking = false;
    await tick();
    if (askedFrom instanceof HTMLElement) askedFrom.focus();
  }
  async function discard(): Promise<void> {
    await carryOn();
    dialog.close();
  }

  async function confirm(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const exchanged = await settlement.confirm();
    if (exchanged) ondone({ order: exchanged, prints, change: settlement.payment?.change });
  }
</script>

<svelte:window {onkeydown} />
<dialog
  class={['sheet', { large: isWide }]}
  bind:this={dialog}
  aria-labelledby="exchange-title"
  oncancel={askToClose}
  oninput={() => (isEdited = true)}
  {onclose}
>
  <div class="top">
    <h2 id="exchange-title">{title}</h2>
    <span class="dim"><Exact text={[order.booking_reference, order.buyer.name].filter(Boolean).join(' · ')} /></span>
  </div>
  <div class="columns" inert={isBusy}>
    {@render children()}
    <form id="exchange" class="stack" onsubmit={confirm}>
      <h3>{t(`${words}.difference`)}</h3>
      <ExchangeSettlementFields bind:settlement {isAddition} />
      <label class="check"><input type="checkbox" bind:checked={prints} />{t('swap.print')}</label>
    </form>
  </div>
  <div class="bottom">
    {#if problem && change}
      <div class="alert"><Refusal {problem} retry={isCurrent ? undefined : () => settlement.refresh()} /></div>
    {/if}
    {#if isOverLimit || settlement.isBeyondLimit}
      <label class="check alert">
        <input type="checkbox" bind:checked={settlement.isBeyondLimit} />{t('swap.beyond')}
      </label>
    {/if}
    <p class={warning ? 'note warn' : 'small dim'} role="status">{warning || t(`${words}.safe`)}</p>
    {#if ways.length}<span class="way" data-way>{t('tender.how')}: <strong>{list(ways)}</strong></span>{/if}
    <button class="button" type="button" disabled={isBusy} onclick={() => dialog.close()}>{t('confirm.no')}</button>
    <button class="button main" form="exchange" disabled={!settlement.isReady}>
      <span>
        <Filled text={action} amount={money({ ...order.total, amount: Math.abs(amount) })} />
      </span>
    </button>
  </div>
</dialog>
{#if isAsking}
  <Confirm title={t('swap.discard.sure')} does={t('swap.discard')} grave onyes={discard} onno={carryOn}>
    <p>{t('swap.discard.more')}</p>
  </Confirm>
{/if}

<style>
  dialog[open] {
    display: flex;
    flex-direction: column;
    inline-size: 50rem;
    max-inline-size: calc(100vw - var(--s4));
    padding: 0;
  }
  dialog.large {
    inline-size: 76rem;
    block-size: 50rem;
  }
  .top,
  .bottom {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2) var(--s3);
    padding: var(--s3) var(--s4);
  }
  .bottom {
    justify-content: end;
  }
  .bottom p {
    flex: 1 1 20rem;
    max-inline-size: none;
    margin: 0;
  }
  .way {
    flex-basis: 100%;
    text-align: end;
  }
  .alert {
    flex-basis: 100%;
  }
  .columns {
    flex: 1 1 auto;
    min-block-size: 6rem;
    border-block: 1px solid var(--hair);
    overflow-y: auto;
  }
  .columns > :global(*) {
    position: relative;
    grid-auto-rows: max-content;
    gap: var(--s3);
    padding: var(--s4);
  }
  @media (min-width: 62em) {
    .way {
      flex-basis: auto;
    }
    .columns {
      display: grid;
      grid-template: minmax(0, 1fr) / minmax(0, 1fr) 20rem;
    }
    .large .columns {
      grid-template-columns: 18rem minmax(0, 1fr) 20rem;
    }
    .columns > :global(*) {
      overflow-y: auto;
    }
    .columns > :global(* + *) {
      border-inline-start: 1px solid var(--hair);
    }
  }
</style>
