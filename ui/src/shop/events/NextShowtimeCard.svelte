<!-- The next date that has tickets, its price and the booking button. The node writes the same box into the HTML. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { dayAndTime, money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { buyable, isSoldOut, lowest, opensIn, zone } from '$domain/showtimes/sale';
  import { dayOf } from '$domain/showtimes/slots';
  import { isBoxOfficeOnly, stateOnline } from '$domain/showtimes/transfer-cut-off';
  import { nextDate } from './next-showtime';
  import { t } from 'texts:event';

  type Props = { coming: Schemas['Showtime'][]; wantedDay?: string; cutOffDays: number };
  const { coming, wantedDay, cutOffDays }: Props = $props();
  const wanted = $derived(coming.filter((showtime) => dayOf(showtime) === wantedDay));
  const next = $derived(nextDate(wanted.length ? wanted : coming, now()));

  function mainLink(showtime: Schemas['Showtime']): { href: string; text: string } | undefined {
    if (isBoxOfficeOnly(showtime, now(), cutOffDays)) return undefined;
    const isOpen = buyable(showtime, now());
    if (isOpen && isSoldOut(showtime)) {
      return showtime.waitlist.open ? { href: `/w/${showtime.id}`, text: t('waitlist') } : undefined;
    }
    const opensLater = showtime.state === 'on_sale' && opensIn(showtime, now()) > 0;
    if (showtime.queue && (isOpen || opensLater)) return { href: `/q/${showtime.id}`, text: t('queue.join') };
    return isOpen ? { href: `/s/${showtime.id}`, text: t('next.book') } : undefined;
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
  {@const sells = buyable(next, now()) && !isSoldOut(next)}
  {@const price = sells && !isBoxOfficeOnly(next, now(), cutOffDays) ? lowest(next) : undefined}
  {@const link = mainLink(next)}
  {@const label = sells && next !== coming[0] ? 'next.available' : 'next.date'}
  <div class="next-date">
    <p>
      <span class="dim">{t(coming.length === 1 || wanted.length ? 'next.only' : label)}</span>
      <strong><Exact text={dayAndTime(next.starts_at, zone(next))} /></strong>
      {#if price}
        <Filled text={t(price.amount ? 'next.price' : 'price.free')} price={money(price, true)} />
      {:else}
        {stateOnline(next, now(), cutOffDays).word}
      {/if}
    </p>
    <div class="row">
      {#if next.state === 'on_sale' && next.presales?.length && opensIn(next, now()) > 0}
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
