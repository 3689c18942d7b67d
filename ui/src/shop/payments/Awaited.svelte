<!-- An order that waits for a bank transfer: by when, how much is missing, where to send it, and changing it or giving it up. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { day, money, time } from '$lib/i18n/format';
  import { say } from 'texts:order';
  import Filled from '$lib/components/Filled.svelte';
  import BankDetails from './BankDetails.svelte';
  import { tell } from './words';

  type Props = { order: Schemas['Order']; transfer: NonNullable<Schemas['Order']['transfer']>; zone: string; busy: boolean; oncancel: () => void; onchange: (() => void) | undefined };
  let { order, transfer, zone, busy, oncancel, onchange }: Props = $props();
  let asking: 'change' | 'cancel' | undefined = $state();
  let toggle: HTMLElement | undefined;
  const when = (at: string | null | undefined) => (at ? `${day(at, zone)}, ${time(at, zone)}` : '');
  /** The order is kept some days longer, for money that is on its way. */
  const isLate = $derived(!!transfer.pay_by && now() > Date.parse(transfer.pay_by));

  function ask(what: typeof asking, button: HTMLElement): void {
    asking = asking === what ? undefined : what;
    toggle = button;
  }
  async function stay(): Promise<void> {
    asking = undefined;
    await tick();
    toggle?.focus();
  }
</script>

{#if order.history.some(({ step }) => step === 'restored')}<p class="note">{tell('awaited.restored')}</p>{/if}
{#if order.history.some(({ step }) => step === 'reduced')}<p class="note" data-reduced>{tell('awaited.reduced')}</p>{/if}
<div class="note warn" role="status" data-awaited>
  {#if isLate}
    <h2>{tell('awaited.late')}</h2>
    <p><Filled text={tell('awaited.late.more')} until={when(order.payments[0]?.pays_until)} /></p>
  {:else}
    <h2><Filled text={tell('awaited.by')} sum={money(transfer.amount)} when={when(transfer.pay_by)} /></h2>
    <p>{tell(order.gift ? 'awaited.gift' : order.items.length ? 'awaited.tickets' : 'awaited.lines', { email: order.buyer.email ?? '' })}</p>
  {/if}
  {#if transfer.received.amount}<p><strong><Filled text={tell('awaited.part')} received={money(transfer.received)} rest={money(transfer.amount)} /></strong></p>{/if}
</div>
<BankDetails {transfer} />
<div class="no-print">
  <div class="row">
    {#if onchange}
      <button class="button" type="button" aria-expanded={asking === 'change'} onclick={(clicked) => ask('change', clicked.currentTarget)}>
        {say('order.change.basket')}
      </button>
    {/if}
    <button class="button quiet" type="button" aria-expanded={asking === 'cancel'} onclick={(clicked) => ask('cancel', clicked.currentTarget)}>
      {say('order.giveup')}
    </button>
  </div>
  {#if asking}
    {@const isChange = asking === 'change'}
    <div class="note">
      <p>{tell(isChange ? 'refill.more' : order.gift ? 'cancel.gift' : order.items.length ? 'cancel.tickets' : 'cancel.lines')}</p>
      <p class="row">
        <button class="button main" type="button" disabled={busy} onclick={isChange ? onchange : oncancel}>
          {tell(isChange ? 'refill.yes' : 'cancel.yes')}
        </button>
        <button class="button" type="button" onclick={stay}>{tell('cancel.no')}</button>
      </p>
    </div>
  {/if}
</div>
