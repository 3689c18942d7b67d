<!-- The last step of an exchange, in the shape of the new ticket. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { dayAndTime, dayShort, lastDay, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import type { Show } from '$shop/showtimes/show';
  import ExchangeBackLink from './ExchangeBackLink.svelte';
  import { announce, type Booking } from './booking';
  import { stepLink } from './step-links';
  import { t } from 'texts:exchange';

  let { booking, show, children, stub }: { booking: Booking; show: Show; children: Snippet; stub: Snippet } = $props();
  const { showtime, event, venue } = $derived(show);
  const old = $derived(booking.showtime);
  const isMoving = $derived(showtime.id !== old.id);
</script>

<section class="paper">
  <div class="wrap">
    <ExchangeBackLink
      href={stepLink({ change: old.id, event: event.id })}
      text={t(!isMoving ? 'change.back' : showtime.timed_entry ? 'change.times' : 'change.dates')}
    />
    <div class="torn across">
      <div class="new">
        <p class="small dim">
          {event.title}{#if venue && venue.id !== old.venue}, {venue.name}{/if}
          {#if isMoving}
            · <span class="vh">{t('change.was')}</span>
            <s>{dayShort(old.starts_at, old.zone ?? 'UTC')}, <Exact text={time(old.starts_at, old.zone ?? 'UTC')} /></s>
          {/if}
        </p>
        <h1 tabindex="-1" {@attach announce}>
          <Exact text={dayAndTime(showtime.starts_at, showtime.zone ?? 'UTC')} />{lastDay(showtime)}
        </h1>
        {@render children()}
      </div>
      <div class="stub">{@render stub()}</div>
    </div>
  </div>
</section>

<style>
  .wrap {
    max-inline-size: 70rem;
    padding-block-end: var(--s7);
  }
  h1 {
    margin-block-end: var(--s3);
    font-size: var(--t-xl);
  }
  p {
    margin-block-end: var(--s1);
  }
  .new,
  .stub {
    padding: var(--s4);
  }
  @media (min-width: 56rem) {
    .new,
    .stub {
      padding: var(--s6);
    }
    .stub {
      inline-size: 26rem;
    }
  }
</style>
