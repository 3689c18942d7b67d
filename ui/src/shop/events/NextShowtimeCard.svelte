<!-- The next date that has tickets, its price and the booking button. The node writes the same box into the HTML. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { dayAndTime, lastDay, money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { lowest, zone } from '$domain/showtimes/sale';
  import { isOpen, nextDate, saleTag, statusAt, wayTo } from '$domain/showtimes/sale-status';
  import { dayOf } from '$domain/showtimes/slots';
  import { t } from 'texts:event';

  type Props = { coming: Schemas['Showtime'][]; wantedDay?: string };
  const { coming, wantedDay }: Props = $props();
  const wanted = $derived(coming.filter((showtime) => dayOf(showtime) === wantedDay));
  const next = $derived(nextDate(wanted.length ? wanted : coming, now()));

  function mainLink(showtime: Schemas['Showtime']): { href: string; text: string } | undefined {
    const way = wayTo(showtime, now());
    if (way === 'none' || statusAt(showtime.sale, now()) === 'box_office') return undefined;
    if (way === 'waitlist')
      return showtime.waitlist.open ? { href: `/w/${showtime.id}`, text: t('waitlist') } : undefined;
    if (showtime.queue) return { href: `/q/${showtime.id}`, text: t('queue.join') };
    return way === 'seats' ? { href: `/s/${showtime.id}`, text: t('next.book') } : undefined;
  }

  /** Leaves no entry in the history, so Back still leads to the programme. */
  function showDates(event: MouseEvent): void {
    event.preventDefault();
    const dates = document.getElementById('showtimes');
    dates?.scrollIntoView();
    dates?.focus({ preventScroll: true });
  }
</script>

{#if next}
  {const sells = $derived(wayTo(next, now()) === 'seats')}
  {const price = $derived(isOpen(next, now()) ? lowest(next) : undefined)}
  {const link = $derived(mainLink(next))}
  {const label = $derived(isOpen(next, now()) && next !== coming[0] ? 'next.available' : 'next.date')}
  <div class="next-date">
    <p>
      <span class="dim">{t(coming.length === 1 || wanted.length ? 'next.only' : label)}</span>
      <strong><Exact text={dayAndTime(next.starts_at, zone(next)) + lastDay(next)} /></strong>
      {#if price}
        <Filled text={t(price.amount ? 'next.price' : 'price.free')} price={money(price, true)} />
      {:else}
        {saleTag(next, now()).word}
      {/if}
    </p>
    <div class="row">
      {#if next.presales?.length && wayTo(next, now()) === 'later'}
        {#await import('$shop/memberships/PresaleNotice.svelte') then { default: Presale }}
          <Presale sale={next} zone={zone(next)} isMain />
        {/await}
      {/if}
      {#if next.timed_entry}
        <a class="button main" href="#showtimes" onclick={showDates}>
          {t(sells ? 'choose.tickets' : 'next.details')}
        </a>
      {:else}
        {#if link}<a class="button main" href={link.href}>{link.text}</a>{/if}
        {#if coming.length > 1 || !link}
          <a class="button" href="#showtimes" onclick={showDates}>
            {coming.length > 1 ? t('next.all', { n: coming.length }) : t('next.details')}
          </a>
        {/if}
      {/if}
    </div>
  </div>
{/if}
