<!-- An order's extras, donations, memberships and gift voucher, with those of the orders that add to it. -->
<script lang="ts">
  import type { Schemas } from '../../api/client';
  import List from '../../lines/List.svelte';
  import { headingOf } from '../../lines/title';
  import { tell } from 'texts:lines';
  import { refundableLines } from '../lines/refundable';
  import RefundLines from '../lines/RefundLines.svelte';
  import { word as linesWord } from 'texts:admin-lines';
  import { may } from '../session.svelte';
  import { tell as staffWord } from 'texts:admin';
  import RecordWithdrawal from './RecordWithdrawal.svelte';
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
  <List {order} {performanceOf} linkTo={(addition) => `/admin/order/${addition.order}`} />
  {#if may('sell') && order.lines?.some(({ membership }) => membership)}
    {#await import('../memberships/OfOrder.svelte') then { default: Memberships }}<Memberships {order} />{/await}
  {/if}
  {#if order.adds_to}<p><a href="/admin/order/{order.adds_to}">{tell('lines.tickets')}</a></p>{/if}
  {#if may('sell')}<RecordWithdrawal {order} ondone={() => onrefunded(word('order.withdrawal.done'))} />{/if}
</section>
{#if isRefunding}<RefundLines {order} {performanceOf} ondone={refunded} onno={() => (isRefunding = false)} />{/if}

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
