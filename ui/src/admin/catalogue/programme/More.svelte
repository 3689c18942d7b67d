<!-- Every way on from a date, beside the button that asked for them: a row has room for the four that are used most. -->
<script lang="ts">
  import { dayShort, money, percent } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { type Entry, timesOf } from '$admin/catalogue/showtimes/slot-days';
  import type { Listed } from '$admin/shared/showtimes/programme';
  import { organization } from '$admin/shared/session/session.svelte';
  import { filled, seatsOf, standing, ways } from './ways';
  import { word } from 'texts:admin-programme';

  let { at, plans }: { at: number; plans: Record<string, string[]> } = $props();
  /** From the button, and from the edge of the window. */
  const GAP = 4;
  let date: Entry | undefined = $state.raw();
  let sheet: HTMLElement | undefined = $state();
  let button: HTMLElement | undefined;
  const is = $derived(date && standing(date, at));

  /** What a button with `popovertarget="ways"` does on a click: the browser opens or closes, and here it is said for which date. */
  export function ask(of: Listed, event: MouseEvent): void {
    button = event.currentTarget as HTMLElement;
    // Another date's button: it stays open, for that one.
    if (sheet?.matches(':popover-open') && date?.id !== of.id) event.preventDefault();
    date = of;
    requestAnimationFrame(place);
  }
  /** Stays beside its button, also when the page is scrolled. */
  function place(): void {
    if (!button || !sheet?.matches(':popover-open')) return;
    const [{ top, bottom, right }, { width, height }] = [button.getBoundingClientRect(), sheet.getBoundingClientRect()];
    if (bottom < 0 || top > innerHeight) return sheet.hidePopover();
    const below = bottom + GAP;
    sheet.style.top = `${below + height > innerHeight ? Math.max(GAP, top - GAP - height) : below}px`;
    sheet.style.left = `${Math.max(GAP, Math.min(right - width, innerWidth - width - GAP))}px`;
  }
</script>

<svelte:window onresize={place} onscroll={place} />

<div id="ways" class="sheet" popover="auto" bind:this={sheet} data-of={date?.id}>
  {#if date && is}
    {@const zone = date.zone ?? 'UTC'}
    <p class="strong">{date.title}</p>
    <p class="dim">{dayShort(date.starts_at, zone)}, <Exact text={timesOf(date.slots ?? [date])} />, {date.venue_name}</p>
    <p class="dim">{word('programme.today.of', { sold: date.places.sold, n: seatsOf(date.places) })}{#if date.reserved}, {word('programme.today.reserved', { n: date.reserved })}{/if} ({percent(filled(date) / 100)}){#if date.takings?.amount}, <Exact text={money(date.takings, true)} />{/if}</p>
    <ul class="plain">
      {#each ways(date, at, plans[date.plan ?? '']) as way (way.name)}<li><a href={way.href}>{word(way.name, { n: way.n ?? 0 })}{#if way.key}<kbd aria-hidden="true">{way.key.toUpperCase()}</kbd>{/if}</a></li>{/each}
    </ul>
    <ul class="plain">
      <li><a href="/admin/event/{date.event}">{word('programme.event')}</a></li>
      <li><a href="/admin/dates/{date.event}">{word('programme.dates')}</a></li>
      <li><a href="/admin/prices/{date.event}">{word('programme.prices')}</a></li>
      <li><a href="/admin/sales?event={date.event}{date.slots ? '' : `&showtime=${date.id}`}">{word('programme.sales')}</a></li>
      <li><a href="/e/{date.event}{date.event_state === 'published' ? '' : `?preview=${organization()}`}" target="_blank">{word('programme.public')}</a></li>
    </ul>
  {/if}
</div>

<style>
  div { position: fixed; inset: auto; margin: 0; inline-size: min(18rem, 94vw); padding: var(--s3); color: inherit; }
  div::backdrop { background: none; }
  p { margin: 0 var(--s2); overflow-wrap: anywhere; }
  ul { margin-block-start: var(--s2); padding-block-start: var(--s2); border-block-start: 1px solid var(--hair); }
  a { display: flex; align-items: center; justify-content: space-between; min-block-size: var(--item); padding-inline: var(--s2); border-radius: var(--r-control); color: var(--accent); font-weight: 550; text-decoration: none; }
  a:hover { background: var(--accent-soft); }
</style>
