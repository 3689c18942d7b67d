<!-- An order's extras, donations, memberships and gift voucher, with those of the orders that add to it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import OrderLineList from '$domain/order-lines/OrderLineList.svelte';
  import { headingOf } from '$domain/order-lines/line-title';
  import { refundableLines } from '$admin/selling/order-lines/refundable-lines';
  import OrderLineRefundDialog from '$admin/selling/order-lines/OrderLineRefundDialog.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import WithdrawalRecordButton from './WithdrawalRecordButton.svelte';
  import { t } from 'texts:admin+admin-lines+admin-orders+lines';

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
    onrefunded(isDonated ? t('owed.donate.done') : t('refund.done'));
  }
</script>

<section class="slip">
  <div class="row">
    <h2>{headingOf(order)}</h2>
    {#if may('sell') && refundableLines(order).length}
      <button class="button push" type="button" onclick={() => (isRefunding = true)}>
        {t('give_back.open')}
      </button>
    {/if}
  </div>
  <OrderLineList {order} {performanceOf} linkTo={(addition) => `/admin/order/${addition.order}`} />
  {#if may('sell') && order.lines?.some(({ membership }) => membership)}
    {#await import('$admin/subscriptions/memberships/OrderMembershipList.svelte') then { default: Memberships }}<Memberships
        {order}
      />{/await}
  {/if}
  {#if order.adds_to}<p><a href="/admin/order/{order.adds_to}">{t('lines.tickets')}</a></p>{/if}
  {#if may('sell')}<WithdrawalRecordButton {order} ondone={() => onrefunded(t('order.withdrawal.done'))} />{/if}
</section>
{#if isRefunding}<OrderLineRefundDialog
    {order}
    {performanceOf}
    ondone={refunded}
    onno={() => (isRefunding = false)}
  />{/if}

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
