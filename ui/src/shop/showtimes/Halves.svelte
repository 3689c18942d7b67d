<!-- A page of two columns: what is filled in or said, and beside it, on the event's paper, the ticket that it is about. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { date, lastDay, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { printOn } from '$lib/components/paper.svelte';
  import Poster from '$lib/components/Poster.svelte';
  import type { Show } from './show';
  import Ticket from './Ticket.svelte';

  let { show, label, seats = [], children, stub }: { show: Show; label: string; seats?: string[]; children: Snippet; stub: Snippet } = $props();
  const image: Schemas['EventImage'] | undefined = $derived(show.event.images?.[0]);
  const zone = $derived(show.showtime.zone ?? 'UTC');
  printOn('half', () => image);
</script>

<div class="halves">
  <aside class="paper" aria-label={label}>
    <div class="held">
      <Ticket {stub}>
        <div class="brief">
          {#if image?.files?.length}<Poster image={{ ...image, alt: '' }} sizes="(min-width: 62rem) 21rem, 4.5rem" eager />{/if}
          <div>
            <h2>{show.event.title}</h2>
            <p class="small">{date(show.showtime.starts_at, zone, { weekday: 'long', day: 'numeric', month: 'long' })}, <Exact text={time(show.showtime.starts_at, zone)} />{lastDay(show.showtime)}{#if show.venue}<br />{show.venue.name}{/if}{#each seats as text, n (n)}<br /><Exact {text} />{/each}</p>
          </div>
        </div>
      </Ticket>
    </div>
  </aside>
  <div class="words">{@render children()}</div>
</div>

<style>
  .halves { display: grid; grid-template-columns: minmax(0, 1fr); grid-template-rows: auto 1fr; }
  aside { padding: var(--s2) var(--gutter) var(--s5); }
  .words { padding: var(--s6) var(--gutter) var(--s7); }
  .brief { display: flex; flex-wrap: wrap; align-items: center; gap: var(--s4); }
  .brief > div { flex: 1 1 9rem; min-inline-size: 0; }
  .brief h2 { font-size: min(var(--t-xl), 11vw); }
  .brief p { margin: var(--s1) 0 0; line-height: 1.45; }
  .brief :global(.poster) { inline-size: 4.5rem; aspect-ratio: 4 / 5; object-fit: cover; border-radius: var(--r-paper); }
  @media (min-width: 62rem) {
    .halves { grid-template: 'words aside' 1fr / var(--first) minmax(0, 1fr); }
    aside { grid-area: aside; margin-block-start: calc(-1 * var(--top)); padding: var(--s8) var(--gutter); }
    .words { grid-area: words; padding: var(--s6) var(--gutter) var(--s7) var(--edge); }
    .words > :global(*) { max-inline-size: 36rem; }
    .held { position: sticky; inset-block-start: var(--s7); margin-inline: auto; inline-size: min(100%, 24rem); }
    .brief :global(.poster) { inline-size: 100%; aspect-ratio: 1; margin-block-end: var(--s2); }
  }
</style>
