<!-- An order's extras, donations, memberships and gift voucher, with those of the orders that add to it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import OrderLineList from '$domain/order-lines/OrderLineList.svelte';
  import { headingOf } from '$domain/order-lines/line-title';
  import { tell } from 'texts:lines';
  import { refundableLines } from '$admin/selling/order-lines/refundable-lines';
  import OrderLineRefundDialog from '$admin/selling/order-lines/OrderLineRefundDialog.svelte';
  import { word as linesWord } from 'texts:admin-lines';
  import { may } from '$admin/shared/session/session.svelte';
  import { tell as staffWord } from 'texts:admin';
  import WithdrawalRecordButton from './WithdrawalRecordButton.svelte';
  import { word } from 'texts:admin-orders';

  type Props = {
    order: Schemas['Order'];
    performanceOf: (showtime: string) => string;
    /** Gets the sentence that says what was done. */
    onrefunded: (text: string) => void;
  };
  let { order, performanceOf, onrefunded }: Props = $props();
  let isRefunding = $state(false);

  function refunded(isDonated: boolean): void {
    isRefunding = false;
    onrefunded(isDonated ? word('owed.donate.done') : staffWord('refund.done'));
  }
</script>

<section class="slip">
  <div class="row">
    <h2>{headingOf(order)}</h2>
    {#if may('sell') && refundableLines(order).length}
      <button class="button push" type="button" onclick={() => (isRefunding = true)}>
        {linesWord('give_back.open')}
      </button>
    {/if}
  </div>
  <OrderLineList {order} {performanceOf} linkTo={(addition) => `/admin/order/${addition.order}`} />
  {#if may('sell') && order.lines?.some(({ membership }) => membership)}
    {#await import('$admin/subscriptions/memberships/OrderMembershipList.svelte') then { default: Memberships }}<Memberships {order} />{/await}
  {/if}
  {#if order.adds_to}<p><a href="/admin/order/{order.adds_to}">{tell('lines.tickets')}</a></p>{/if}
  {#if may('sell')}<WithdrawalRecordButton {order} ondone={() => onrefunded(word('order.withdrawal.done'))} />{/if}
</section>
{#if isRefunding}<OrderLineRefundDialog {order} {performanceOf} ondone={refunded} onno={() => (isRefunding = false)} />{/if}

<style>
  section {
    margin: 0;
    padding-block: var(--s3);
  }
  h2,
  p {
    margin-block: 0 var(--s1);
  }
</style>
