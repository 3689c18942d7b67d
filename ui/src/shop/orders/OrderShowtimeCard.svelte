<!-- A show as one card: its poster, date and venue above the perforation, and its codes below. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { date, lastDay, time } from '$lib/i18n/format';
  import { t } from 'texts:order';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { paperColours } from '$lib/components/paper.svelte';
  import TicketCodeCarousel from './TicketCodeCarousel.svelte';
  import type { OpenOrder } from './open-order.svelte';
  import { posterFile } from './store-offline';

  type Props = {
    open: OpenOrder;
    showtime: Schemas['Showtime'];
    tickets: Schemas['Ticket'][];
    /** Where the title leads. A card with a link stands in a list, below that list's heading. */
    href?: string;
    /** More lines under the date. */
    about?: Snippet;
    children?: Snippet;
  };
  let { open, showtime, tickets, href, about, children }: Props = $props();
  /** Nobody swipes through more tickets than this, and a group leader wants the PDF. */
  const UNFOLDED_MAX = 12;
  const DAY = { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' } as const;
  const event = $derived(open.events[showtime.event]);
  const venue = $derived(open.venues[showtime.venue ?? '']);
  const zone = $derived(showtime.zone ?? 'UTC');
  const image = $derived(event?.images?.[0]);
  const [light, dark, ink] = $derived(paperColours(image));
  const hasCode = (ticket: Schemas['Ticket']) => Number(open.isUsable(ticket) && !ticket.holder);
  const sorted = $derived([...tickets].sort((a, b) => hasCode(b) - hasCode(a)));
  let isUnfolded = $state(false);
</script>

<article aria-label={open.titleOf(showtime)} data-show={showtime.id}>
  <div class="torn across tear">
    <div
      class="brief"
      style:--light={light || 'var(--soft)'}
      style:--dark={dark || 'var(--soft)'}
      style:--on-light={ink || '#21141a'}
    >
      {#if posterFile(event)}
        <img
          class="poster"
          src={posterFile(event)}
          alt=""
          style:background-color={image?.color}
          style:object-position={image?.focus && `${image.focus.x}% ${image.focus.y}%`}
        />
      {/if}
      <div>
        {#if href}<h3><a {href}>{event?.title}</a></h3>{:else if !open.ticketId}<h2>{event?.title}</h2>{/if}
        <p class="small">
          <strong>
            {date(showtime.starts_at, zone, DAY)}, <Exact text={time(showtime.starts_at, zone)} />{lastDay(showtime)}
          </strong>
          {#if venue}<br />{venue.name}{/if}
          {#if showtime.doors_at}<br /><Filled text={t('doors.open')} time={time(showtime.doors_at, zone)} />{/if}
        </p>
        {@render about?.()}
      </div>
    </div>
    <div class="stub">
      {#if tickets.length > UNFOLDED_MAX}
        <details bind:open={isUnfolded}>
          <summary>{t('order.tickets.all', { n: tickets.length })}</summary>
          {#if isUnfolded}<TicketCodeCarousel {open} {showtime} tickets={sorted} />{/if}
        </details>
      {:else}
        <!-- After a transfer it starts again, at a code that works. -->
        {#key sorted.filter(hasCode).length}<TicketCodeCarousel {open} {showtime} tickets={sorted} />{/key}
      {/if}
    </div>
  </div>
  {@render children?.()}
</article>

<style>
  article {
    /* The page leaves room above a target for bars that this page does not have. */
    scroll-margin-block-start: -1.5rem;
  }
  .torn > .brief {
    --ink-2: currentColor;
    --focus: currentColor;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    align-content: center;
    gap: var(--s4);
    padding: var(--s4);
    background: var(--brief, light-dark(var(--light), var(--dark)));
    color: var(--on-brief, light-dark(var(--on-light), #faf0ee));
  }
  .brief > div {
    flex: 1 1 9rem;
    min-inline-size: 0;
  }
  .poster {
    inline-size: 5.25rem;
    aspect-ratio: 4 / 5;
    object-fit: cover;
    border-radius: var(--r-paper);
  }
  h2,
  h3 {
    font-size: min(var(--t-xl), 11vw);
  }
  h3 a:not(:hover) {
    text-decoration: none;
  }
  .brief :global(p) {
    margin: var(--s1) 0 0;
    line-height: 1.4;
  }
  .torn > .stub {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    padding: var(--s5) 0 var(--s3);
  }
  summary {
    margin-inline: auto;
  }
  @media (min-width: 56rem) {
    .torn.across {
      grid-template-columns: minmax(0, 1fr) 22rem;
    }
    .torn > .brief {
      gap: var(--s5);
      padding: var(--s5);
    }
    .brief > div {
      flex-basis: 14rem;
    }
    .poster {
      inline-size: 12rem;
    }
  }
  @media print {
    .torn {
      display: block;
      filter: none;
    }
    .torn > .brief {
      background: none;
      color: #000;
    }
  }
</style>
