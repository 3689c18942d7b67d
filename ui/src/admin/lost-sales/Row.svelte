<!-- One lost sale: who bought what, why it cannot be restored, and what can be decided. -->
<script lang="ts">
  import { money } from '../../i18n/format';
  import { sayIf } from '../../i18n/words.svelte';
  import Exact from '../../parts/Exact.svelte';
  import Filled from '../../parts/Filled.svelte';
  import { dateTime } from '../books/format';
  import { type Decision, isChange, labelOf, listPlaces, type Sale } from './sales';
  import { may } from '../session.svelte';
  import { word } from './words';

  type Props = { sale: Sale; isDismissed: boolean; onask: (decision: Decision) => void };
  let { sale, isDismissed, onask }: Props = $props();
  const SHOWTIME_ID = / \(sht_\w+\)/g;
  const isRefund = $derived(sale.kind === 'refund');
  const changedGift = $derived(isChange(sale.kind) && sale.gift_voucher_sold);
  const contested = $derived(sale.showtimes.filter(({ taken }) => taken.length));
</script>

{#snippet act(decision: Decision)}
  {@const label = word(`lost.${decision}`)}
  <button type="button" aria-label="{label}: {labelOf(sale)}" onclick={() => onask(decision)}>{label}</button>
{/snippet}

<li data-lost={sale.id}>
  <div>
    <strong>{sale.name || word('lost.nameless')}</strong>
    {#if sale.email}<p class="small"><Exact text={sale.email} /></p>{/if}
    <p class="small dim">
      <Exact text={[sale.booking_reference, dateTime(sale.sold_at)].filter(Boolean).join(' · ')} />
    </p>
  </div>
  <div class="what">
    {#each sale.showtimes as { title, starts_at: startsAt, zone, places }, index (index)}
      <p>{title}, <Exact text={dateTime(startsAt, zone)} /></p>
      <p class="small"><Exact text={listPlaces(places)} /></p>
    {/each}
    {#if sale.places_text}<p><Exact text={sale.places_text.replace(SHOWTIME_ID, '')} /></p>{/if}
    {#if isRefund}
      <span class="tag warn">{word('lost.unbooked')}</span>
    {:else if sale.kind.startsWith('gift_voucher')}
      <p>{word('lost.gift')} <Exact text={sale.gift_voucher_sold ?? ''} /></p>
    {:else if sale.kind === 'tickets'}
      <span class="tag" class:warn={!sale.blocked && !isDismissed}>
        {word(sale.blocked ? 'lost.blocked' : 'lost.blocked.not')}
      </span>
    {/if}
    {#each sale.gift_vouchers_spent as { code, amount }, index (index)}
      <p class="small dim">
        <Filled text={word(code ? 'lost.gift.spent' : 'lost.gift.spent.lost')} amount={money(amount)} {code} />
      </p>
    {/each}
  </div>
  <div class="amount">
    <strong class="num">
      <Exact text={money(isRefund ? { ...sale.refunded, amount: -sale.refunded.amount } : sale.total)} />
    </strong>
    {#if !changedGift}
      <p class="small dim">{sale.paid ? sayIf(`lost.paid.${sale.payment}`) : word('lost.unpaid')}</p>
    {/if}
    {#if sale.refunded.amount && !isRefund}
      <p class="small dim"><Filled text={word('lost.refunded')} amount={money(sale.refunded)} /></p>
    {/if}
  </div>
  {#if sale.obstacle && !isDismissed}
    <p class="note warn small">
      {#if isRefund}
        <Filled text={word('lost.unbooked.more')} amount={money(sale.refunded)} />
      {:else if isChange(sale.kind)}
        {sayIf(`lost.change.${sale.kind}`)}
      {:else}
        <Filled
          text={sayIf(`lost.obstacle.${sale.obstacle}`) ?? ''}
          places={contested.map(({ taken }) => listPlaces(taken)).join('; ')}
        />
        {#if sale.obstacle !== 'already_booked' && sale.obstacle !== 'exchange'}
          {word(sale.can_refund ? 'lost.way.refund' : sale.paid ? 'lost.way.by_hand' : 'lost.way.unpaid')}
        {/if}
      {/if}
      {#if sale.obstacle === 'already_booked' && sale.booking_reference}
        <a href="/admin/order/{sale.id}">{word('lost.order')}</a>
      {:else if changedGift}
        <a href="/admin/gifts?code={encodeURIComponent(changedGift)}">{word('lost.change.gift')}</a>
      {:else if sale.obstacle === 'places_taken'}
        {#each contested as { id, title }, index (index)}
          <a href="/admin/house/{id}">{word('lost.performance', { title })}</a>
        {/each}
      {/if}
    </p>
  {/if}
  {#if may('manage')}<div class="acts">
      {#if isDismissed}
        {@render act('reopen')}
      {:else}
        {#if !sale.obstacle}{@render act('restore')}{/if}
        {#if sale.can_refund}{@render act('refund')}{/if}
        {@render act('dismiss')}
      {/if}
    </div>{/if}
</li>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) fit-content(40%);
    grid-auto-flow: dense;
    align-items: start;
    gap: var(--s2) var(--s4);
    padding: var(--s3) var(--s4);
    overflow-wrap: anywhere;
  }
  li:not(:last-child) {
    border-block-end: 1px solid var(--hair);
  }
  p {
    max-inline-size: none;
    margin: 0;
  }
  .amount {
    text-align: end;
  }
  .what,
  .note,
  .acts {
    grid-column: 1 / -1;
  }
  .note a {
    margin-inline-end: var(--s2);
  }
  .acts {
    flex-wrap: wrap;
    margin-inline: calc(-1 * var(--s2));
  }
  @media (min-width: 62em) {
    li {
      grid-template-columns: minmax(0, 4fr) minmax(0, 4fr) 8rem minmax(14rem, 5fr);
    }
    .what,
    .acts {
      grid-column: auto;
    }
    .acts {
      justify-content: end;
    }
  }
</style>
