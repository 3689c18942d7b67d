<!-- A customer's next visits, and the performances at which their usual seats can be booked. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { cluster } from '$lib/api/clock';
  import { dayShort } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { inWords } from '$domain/showtimes/rows';
  import { outcomesInWords } from '$admin/door/calls/outcomes';
  import { dateOnly } from '$admin/kit/time/days';
  import { saleItem, timeLeft } from '$admin/shared/desk/sale-items.svelte';
  import { type Profile, startOf } from '$admin/shared/customers/customer';
  import { t } from 'texts:admin-customers';

  /** `children` go between the two lists. */
  let { customer, children }: { customer: Profile; children: Snippet } = $props();
  const [SHOWN, NAMED_MAX] = [4, 8];
  const shown = $state({ visits: SHOWN, offers: SHOWN });
  const usual = $derived(customer.usual_seats);
  /** Standing places all have the same label, so only their number says anything. */
  const seats = (labels: string[]) =>
    labels.length > NAMED_MAX || new Set(labels).size < labels.length
      ? t('places.n', { n: labels.length })
      : inWords(labels).join(' · ');

  type CalledOff = Schemas['CalledOffBooking'];
  const isUndecided = ({ outcomes }: CalledOff) => outcomes.some(({ outcome }) => outcome === 'undecided');
  const lastDay = (booking: CalledOff | undefined) =>
    booking?.choose_until && isUndecided(booking) ? dayShort(booking.choose_until, booking.zone) : undefined;
  /** A postponed booking is still among the next visits. */
  const cancelled = $derived(
    customer.called_off.filter(
      (one) => !one.postponed && (isUndecided(one) || Date.parse(one.starts_at) > cluster.now()),
    ),
  );

  function isInSale(showtime: string): boolean {
    const item = saleItem(showtime);
    return item?.buyer.customer === customer.id && (timeLeft([item]) ?? 0) > 0;
  }
</script>

{#snippet more(list: keyof typeof shown, length: number)}
  {#if length > shown[list]}
    <footer><button class="button" type="button" onclick={() => (shown[list] = length)}>{t('more')}</button></footer>
  {/if}
{/snippet}

<section class="card" data-next>
  <header><h2>{t('cus.next')}</h2></header>
  <ul class="plain todo">
    {#each cancelled as booking (booking)}
      {const day = $derived(lastDay(booking))}
      {const isOpen = $derived(isUndecided(booking))}
      {const decided = $derived(booking.outcomes.filter(({ outcome }) => outcome !== 'undecided'))}
      <li data-cancelled>
        <div class="what">
          <strong>{booking.title}</strong>
          <div class="dim"><Exact text={startOf(booking)} /> · {t('places.n', { n: booking.places })}</div>
          {#if decided.length}<div class="dim">{outcomesInWords(decided)}</div>{/if}
        </div>
        <span class={['tag', { warn: isOpen }]}>
          {day ? t('cus.cancelled.choose', { day }) : t(isOpen ? 'cus.cancelled.owed' : 'cus.cancelled')}
        </span>
        {#if booking.order}<a href="/admin/order/{booking.order}">
            <Exact text={booking.booking_reference ?? ''} />
          </a>{/if}
      </li>
    {/each}
    {#each customer.next_visits.slice(0, shown.visits) as visit (visit)}
      {const day = $derived(
        lastDay(customer.called_off.find((one) => one.order === visit.order && one.showtime === visit.showtime)),
      )}
      <li>
        <div class="what">
          <strong>{visit.title}</strong>
          <div class="dim">
            <Exact text="{visit.postponed ? t('cus.postponed') : startOf(visit)} · {seats(visit.places)}" />
          </div>
        </div>
        {#if day}<span class="tag warn">{t('cus.postponed.choose', { day })}</span>{/if}
        {#if visit.held_until}<span class="tag warn">{t('cus.held', { day: dateOnly(visit.held_until) })}</span>{/if}
        {#if visit.order}
          <a href="/admin/order/{visit.order}"><Exact text={visit.booking_reference ?? ''} /></a>
        {:else}
          <a class="button" href="/admin/desk/{visit.showtime}?collect={visit.reservation}">{t('cus.collect')}</a>
        {/if}
      </li>
    {:else}{#if !cancelled.length}<li class="dim">{t('cus.next.none')}</li>{/if}{/each}
  </ul>
  {@render more('visits', customer.next_visits.length)}
</section>
{@render children()}
{#if usual}
  <section class="card">
    <header>
      <h2>{t('cus.usual')}</h2>
      <strong><Exact text={seats(usual.labels)} /></strong>
      <span class="dim">{t('cus.usual.times', { n: usual.times })}</span>
    </header>
    <ul class="plain todo">
      {#each usual.offers.slice(0, shown.offers) as offer (offer.showtime)}
        <li>
          <div class="what" id="offer-{offer.showtime}">
            <strong>{offer.title}</strong>
            <div class="dim"><Exact text={startOf(offer)} /></div>
          </div>
          {#if isInSale(offer.showtime)}
            <span class="tag warn">{t('cus.usual.in_sale')}</span>
            <a class="button" aria-describedby="offer-{offer.showtime}" href="/admin/desk/{offer.showtime}">
              {t('cus.usual.continue')}
            </a>
          {:else}
            {#if !offer.available}<span class="tag">{t('cus.usual.taken')}</span>{/if}
            <a
              class="button"
              aria-describedby="offer-{offer.showtime}"
              href="/admin/desk/{offer.showtime}?customer={customer.id}{offer.available ? '&seats=usual' : ''}"
            >
              {t(offer.available ? 'cus.usual.book' : 'cus.usual.other')}
            </a>
          {/if}
        </li>
      {:else}<li class="dim">{t('cus.usual.none')}</li>{/each}
    </ul>
    {@render more('offers', usual.offers.length)}
  </section>
{/if}

<style>
  li {
    flex-wrap: wrap;
  }
  .tag {
    white-space: normal;
  }
  .what {
    flex: 1 1 14rem;
    overflow-wrap: anywhere;
  }
</style>
