<!-- One lost sale: who bought what, why it cannot be restored, and what can be decided. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import LostSaleAdvice from './LostSaleAdvice.svelte';
  import type { Wait } from './decision-order';
  import {
    amountOf,
    type Decision,
    isSale,
    isUnbooked,
    labelOf,
    listPlaces,
    restoreKey,
    type Sale,
  } from '$admin/shared/lost-sales/sales';
  import { may } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-lost-sales';

  type Props = {
    sale: Sale;
    isDismissed: boolean;
    wait: Wait | undefined;
    hasExchange: boolean;
    onask: (decision: Decision) => void;
  };
  let { sale, isDismissed, wait, hasExchange, onask }: Props = $props();
  const SHOWTIME_ID = / \(sht_\w+\)/g;
  const amount = $derived(amountOf(sale));
  /** The amounts besides the main one. */
  const details = $derived(
    (
      [
        ['lost.refunded', sale.refunded],
        ['lost.promised', sale.refunds_promised],
        ['lost.invoice', sale.invoice_paid],
      ] as const
    ).filter(([, part]) => part.amount && !(isUnbooked(sale) && part.amount === Math.abs(amount.amount))),
  );
</script>

{#snippet act(decision: Decision)}
  {const label = $derived(t(decision === 'restore' ? restoreKey([sale]) : `lost.${decision}`))}
  <button type="button" aria-label="{label}: {labelOf(sale)}" onclick={() => onask(decision)}>{label}</button>
{/snippet}

<li data-lost={sale.id}>
  <div>
    <strong>{sale.name || t('lost.nameless')}</strong>
    {#if sale.email}<p class="small"><Exact text={sale.email} /></p>{/if}
    <p class="small dim">
      <Exact text={[sale.booking_reference, dateTime(sale.sold_at)].filter(Boolean).join(' · ')} />
    </p>
  </div>
  <div class="what">
    {#if sale.exchange}<p class="strong">{t('lost.exchange', { n: sale.exchange.old_tickets })}</p>{/if}
    {#each sale.lines as { name, quantity, total }, index (index)}
      <p>{quantity > 1 ? `${quantity} × ${name}` : name} <span class="dim"><Exact text={money(total)} /></span></p>
    {/each}
    {#each sale.showtimes as { title, starts_at: startsAt, zone, places }, index (index)}
      <p>{title}, <Exact text={dateTime(startsAt, zone)} /></p>
      <p class="small"><Exact text={listPlaces(places)} /></p>
    {/each}
    {#if sale.places_text}<p><Exact text={sale.places_text.replace(SHOWTIME_ID, '')} /></p>{/if}
    {#if isUnbooked(sale)}
      {#if sale.refunded.amount}<span class="tag warn">{t('lost.unbooked')}</span>{/if}
      {#if sale.refunds_promised.amount}<span class="tag warn">{t('lost.promised.tag')}</span>{/if}
      {#if sale.invoice_paid.amount}<span class="tag warn">{t('lost.invoice.tag')}</span>{/if}
    {:else if sale.kind.startsWith('gift_voucher')}
      <p>{t('lost.gift')} <Exact text={sale.gift_voucher_sold ?? ''} /></p>
    {:else if sale.kind === 'tickets' && (sale.showtimes.length || sale.places_text)}
      <span class={['tag', { warn: !sale.blocked && !isDismissed }]}>
        {t(sale.blocked ? 'lost.blocked' : 'lost.blocked.not')}
      </span>
    {/if}
    {#if sale.disputed}<span class="tag bad">{t('lost.disputed')}</span>{/if}
    {#if sale.exchange && !sale.obstacle}<p class="small">
        <a href="/admin/order/{sale.exchange.order}">{t('lost.order')}</a>
      </p>{/if}
    {#each sale.gift_vouchers_spent as { code, amount: spent }, index (index)}
      <p class="small dim">
        <Filled text={t(code ? 'lost.gift.spent' : 'lost.gift.spent.lost')} amount={money(spent)} {code} />
      </p>
    {/each}
  </div>
  <div class="amount">
    <strong class="num"><Exact text={money(amount)} /></strong>
    {#if sale.exchange}
      <p class="small dim">
        {t(`lost.exchange.${amount.amount > 0 ? 'more' : amount.amount < 0 ? 'less' : 'even'}`)}
      </p>
    {:else if (isSale(sale) || !sale.gift_voucher_sold) && sale.kind !== 'invoice_payment'}
      <p class="small dim">{sale.paid ? sayIf(`lost.paid.${sale.payment}`) : t('lost.unpaid')}</p>
    {/if}
    {#each details as [key, part] (key)}
      <p class="small dim"><Filled text={t(key)} amount={money(part)} /></p>
    {/each}
  </div>
  {#if !isDismissed && (sale.obstacle || (isUnbooked(sale) && sale.refunds_promised.amount))}
    <p class="note warn small"><LostSaleAdvice {sale} {wait} {hasExchange} /></p>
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
