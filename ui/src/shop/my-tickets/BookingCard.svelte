<!-- A coming show or a subscription under "My tickets". It is a row until it is about to be scrolled into view and its codes are loaded. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import type { OpenOrder } from '$shop/orders/open-order.svelte';
  import ShowtimeTicketButtons from '$shop/orders/ShowtimeTicketButtons.svelte';
  import OrderShowtimeCard from '$shop/orders/OrderShowtimeCard.svelte';
  import BookingRow from './BookingRow.svelte';
  import type { Booking } from './bookings';
  import { t } from 'texts:tickets';

  let { booking, openOrder }: { booking: Booking; openOrder: (booking: Booking) => OpenOrder } = $props();
  let open: OpenOrder | undefined = $state.raw();
  let element: HTMLElement | undefined = $state();
  const showtime = $derived(open?.showtimes[booking.showtime ?? '']);
  const tickets = $derived(
    open?.usable.filter((ticket) => ticket.showtime === booking.showtime && !open?.isInSeason(ticket)) ?? [],
  );
  const season = $derived(booking.package && open?.seasonTickets.length ? open.season : undefined);

  onMount(() => {
    const observer = new IntersectionObserver(
      (entries) => {
        if (entries.some(({ isIntersecting }) => isIntersecting)) open ??= openOrder(booking);
      },
      // Cards above the screen load too. After a reload or Back, the position is right only once they have their height.
      { rootMargin: '1000000px 0px 200px' },
    );
    if (element) observer.observe(element);
    return () => observer.disconnect();
  });

  /** The order's page says where the money has gone. */
  const showRefunded = async ({ id }: Schemas['Order']) =>
    go(`/o/${id}?refunded${open?.token ? `#${open.token}` : ''}`);
</script>

<li bind:this={element} class={{ card: season ?? (showtime && tickets.length) }}>
  {#if open?.order && season && booking.package}
    <season.Season {open} order={open.order} id={booking.package} href={booking.href} onrefunded={showRefunded} />
  {:else if open && showtime && tickets.length}
    <OrderShowtimeCard {open} {showtime} {tickets} href={booking.href}>
      {#snippet about()}
        {#if booking.change}<p><span class="tag warn">{t(`find.show.${booking.change}`)}</span></p>{/if}
        <p class="small">
          {t('find.tickets', { n: tickets.length })} ·
          {#if booking.received}<a href={booking.href}>{t('find.received')}</a>
          {:else}
            <a href={booking.href}>
              {t('find.reference')} <strong><Exact text={booking.reference ?? ''} /></strong>
            </a>
          {/if}
        </p>
        {#if open?.lines && open.order}<open.lines.ToCollect order={open.order} showtime={showtime.id} />{/if}
      {/snippet}
      {#if open.order}<ShowtimeTicketButtons {open} order={open.order} {showtime} onrefunded={showRefunded} />{/if}
    </OrderShowtimeCard>
  {:else}<BookingRow {booking} />{/if}
</li>

<style>
  .card {
    margin-block-end: var(--s6);
  }
  strong {
    white-space: nowrap;
  }
</style>
