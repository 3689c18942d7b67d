<!-- Offers to void the tickets of an order whose payment was charged back, and says first what is still refunded. -->
<script lang="ts">
  import { client, given, type Schemas } from '../../api/client';
  import { type Problem, problemOf } from '../../api/problem';
  import { money } from '../../i18n/format';
  import Filled from '../../parts/Filled.svelte';
  import Confirm from '../Confirm.svelte';
  import { chargebackOwed } from '../orders/balance';
  import { previewRefund } from '../orders/refund-preview.svelte';
  import Returned from '../orders/Returned.svelte';
  import Refusal from '../Refusal.svelte';
  import { word } from './words';

  let { order, onchange }: { order: Schemas['Order']; onchange: (order: Schemas['Order']) => void } = $props();
  const valid = $derived(order.tickets.filter((ticket) => ticket.state === 'valid'));
  const setOff = $derived(order.refunds.reduce((sum, refund) => sum + (refund.charged_back?.amount ?? 0), 0));
  let rest: Schemas['RefundPreview'] | undefined = $state.raw();
  const isCovered = $derived(rest?.returned.deducted.amount === rest?.amount.amount);
  let problem: Problem | undefined = $state.raw();
  let busy = $state(false);

  async function preview(): Promise<void> {
    problem = undefined;
    try {
      rest = await previewRefund(order.id);
    } catch (error) {
      problem = problemOf(error);
    }
  }

  async function voidTickets(): Promise<void> {
    busy = true;
    try {
      const body = {
        tickets: [],
        lines: [],
        donate_to: null,
        keep_fees: false,
        to_gift_voucher: false,
        reason: word('dispute.void.reason'),
      };
      onchange(
        await given(client.POST('/api/v1/orders/{order}/refunds', { params: { path: { order: order.id } }, body })),
      );
    } catch (error) {
      problem = problemOf(error);
    }
    busy = false;
    rest = undefined;
  }
</script>

{#if valid.length && chargebackOwed(order).amount}
  <p class="row">
    {word('dispute.void.more')}
    <button class="button" type="button" onclick={preview}>{word('dispute.void')}</button>
  </p>
{:else if setOff}
  <p><Filled text={word('dispute.void.done')} amount={money({ ...order.total, amount: setOff })} /></p>
{/if}
{#if problem}<Refusal {problem} />{/if}
<!-- The wrapper keeps the surrounding note's colour and margins away from the dialog. -->
{#if rest}
  <div>
    <Confirm
      title={word('dispute.void.sure')}
      does={word('dispute.void.do')}
      grave
      {busy}
      onyes={voidTickets}
      onno={() => (rest = undefined)}
    >
      <p>{word('dispute.void.sure.more', { places: valid.map((ticket) => ticket.label).join(', ') })}</p>
      <p><strong>{word(isCovered ? 'dispute.void.nothing' : 'dispute.void.rest')}</strong></p>
      <Returned returned={rest.returned} hidesDeducted />
    </Confirm>
  </div>
{/if}

<style>
  div {
    color: var(--ink);
  }
</style>
