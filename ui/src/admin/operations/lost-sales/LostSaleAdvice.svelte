<!-- What staff can do about an entry that cannot simply be restored. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import type { Wait } from './decision-order';
  import { isSale, isUnbooked, listPlaces, orderOf, type Sale } from '$admin/shared/lost-sales/sales';
  import { isMasked } from '$admin/selling/gift-vouchers/masked-code';
  import { t } from 'texts:admin-lost-sales';

  /** `hasExchange` says that the list has an exchange of this order. */
  let { sale, wait, hasExchange }: { sale: Sale; wait: Wait | undefined; hasExchange: boolean } = $props();
  /** Their own texts say what to do. */
  const EXPLAINED = ['already_booked', 'exchange', 'order_missing', 'earlier_exchange'];
  const { obstacle, exchange, refunded, refunds_promised: promised, invoice_paid: invoicePaid } = $derived(sale);
  const contested = $derived(sale.showtimes.filter(({ taken }) => taken.length));
  const changedGift = $derived(!isSale(sale) && sale.gift_voucher_sold);
  const isAboutOrder = $derived(
    isUnbooked(sale) || obstacle === 'already_booked' || (obstacle === 'exchange' && exchange),
  );

  function reason(): string {
    if (wait === 'seats') return t('lost.obstacle.places_taken.for_now');
    if (exchange && obstacle === 'showtime_changed') return t('lost.obstacle.showtime_changed.exchange');
    return sayIf(`lost.obstacle.${obstacle}`) ?? '';
  }

  function wayOut(): string {
    if (sale.can_refund) return t(exchange ? 'lost.way.refund.exchange' : 'lost.way.refund');
    return t(sale.paid ? 'lost.way.by_hand' : 'lost.way.unpaid');
  }
</script>

{#if isSale(sale)}
  <Filled text={reason()} places={contested.map(({ taken }) => listPlaces(taken)).join('; ')} />
  {#if wait !== 'seats' && !EXPLAINED.includes(obstacle ?? '')}{wayOut()}{/if}
{:else if !isUnbooked(sale)}
  {sayIf(`lost.change.${sale.kind}`)}
{:else if !obstacle}
  <Filled text={t('lost.promised.more')} amount={money(promised)} />
{:else if hasExchange}
  {t('lost.after_exchange')}
{:else}
  {#if refunded.amount}<Filled text={t('lost.unbooked.more')} amount={money(refunded)} />{/if}
  {#if promised.amount}<Filled text={t('lost.promised.stuck')} amount={money(promised)} />{/if}
  {#if invoicePaid.amount}<Filled text={t('lost.invoice.more')} amount={money(invoicePaid)} />{/if}
  {#if sale.disputed}{t('lost.disputed.more')}{/if}
  {#if !refunded.amount && !promised.amount && !invoicePaid.amount && !sale.disputed}{reason()}{/if}
{/if}
{#if isAboutOrder && sale.booking_reference}
  <a href="/admin/order/{orderOf(sale)}">{t('lost.order')}</a>
{:else if changedGift}
  {#if !isMasked(changedGift)}<a href="/admin/gifts?code={encodeURIComponent(changedGift)}">
      {t('lost.change.gift')}
    </a>{/if}
{:else if obstacle === 'places_taken'}
  {#each contested as { id, title }, index (index)}
    <a href="/admin/house/{id}">{t('lost.performance', { title })}</a>
  {/each}
{/if}

<style>
  a {
    margin-inline-end: var(--s2);
  }
</style>
