<!-- The tickets for one show, side by side. Only one code is in view, so that a scanner reads the right one. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { t } from 'texts:order+tickets';
  import type { OpenOrder } from './open-order.svelte';
  import TicketCodeCard from './TicketCodeCard.svelte';

  type Props = { open: OpenOrder; showtime: Schemas['Showtime']; tickets: Schemas['Ticket'][] };
  let { open, showtime, tickets }: Props = $props();
  let strip: HTMLElement | undefined = $state();
  let scrolledTo = $state(0);
  const last = $derived(tickets.length - 1);
  const nth = $derived(Math.min(scrolledTo, last));
  const current = $derived(tickets[nth]);
  const wallets = $derived(open.keptAt ? undefined : open.house?.wallets);
  const positionOf = (n: number) => t('ticket.nth', { nth: n + 1, all: tickets.length });
  /** Chromium undoes any scrolling by a script while a swipe glides on, so a turn waits for the glide to end. */
  let isGliding = false;
  let isTurnWaiting = false;

  function turnTo(n: number): void {
    scrolledTo = Math.max(0, Math.min(n, last));
    isTurnWaiting = isGliding;
    if (!isGliding) strip?.scrollTo({ left: scrolledTo * strip.clientWidth });
  }
  function onkeydown(event: KeyboardEvent): void {
    const wanted = { ArrowLeft: nth - 1, ArrowRight: nth + 1, Home: 0, End: last }[event.key];
    if (wanted === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    turnTo(wanted);
  }
  function onscroll(): void {
    const position = strip?.scrollWidth ? (strip.scrollLeft / strip.scrollWidth) * tickets.length : 0;
    const isBetweenTickets = Math.abs(position - Math.round(position)) > 0.02;
    if (isBetweenTickets && 'onscrollend' in window) isGliding = true;
    if (!isTurnWaiting) scrolledTo = Math.round(position);
  }
  function onscrollend(): void {
    isGliding = false;
    if (isTurnWaiting) turnTo(scrolledTo);
  }
</script>

{#snippet arrow(by: number, label: string, path: string)}
  <!-- A disabled button would lose the focus at the last ticket. -->
  <button
    class="round"
    type="button"
    aria-label={label}
    aria-disabled={!tickets[nth + by]}
    onclick={() => turnTo(nth + by)}
    {onkeydown}
  >
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d={path} /></svg>
  </button>
{/snippet}

{#if last}
  <div class="turn no-print">
    {@render arrow(-1, t('card.previous'), 'm15 6-6 6 6 6')}
    <span class="small num" aria-live="polite" data-position>{positionOf(nth)}</span>
    {@render arrow(1, t('card.next'), 'm9 6 6 6-6 6')}
  </div>
{/if}
<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<div
  class="strip"
  role="group"
  aria-label={t('places.n', { n: tickets.length })}
  tabindex={last ? 0 : undefined}
  bind:this={strip}
  {onscroll}
  {onscrollend}
  onpointerdown={() => (isTurnWaiting = false)}
  onkeydown={last ? onkeydown : undefined}
>
  {#each tickets as ticket, n (ticket.id)}
    <TicketCodeCard {open} {ticket} {showtime} position={last ? positionOf(n) : undefined} />
  {/each}
</div>
{#if wallets?.length && current && open.isUsable(current) && open.codes[current.id]}
  {#await import('$shop/wallets/AddToWallet.svelte') then { default: AddToWallet }}
    <div class="wallets"><AddToWallet ticket={current.id} {wallets} headers={open.headers} /></div>
  {/await}
{/if}

<style>
  .strip {
    display: flex;
    overflow-x: auto;
    scroll-snap-type: x mandatory;
    outline-offset: -3px;
  }
  .strip::-webkit-scrollbar {
    display: none;
  }
  @supports (scrollbar-width: none) {
    .strip {
      scrollbar-width: none;
    }
  }
  .turn {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 4px;
    margin-block-start: calc(-1 * var(--s2));
    padding-inline: 16px;
    font-weight: 600;
    text-align: center;
  }
  /* With very large text, buttons that grew with it would not fit beside it. */
  .round {
    inline-size: min(2.75rem, 14vw);
    block-size: min(2.75rem, 14vw);
  }
  [aria-disabled='true'] {
    opacity: 0.35;
    cursor: default;
  }
  .wallets {
    padding: var(--s3) var(--s4) 0;
  }
  .wallets :global(.row) {
    justify-content: center;
    margin: 0;
  }
  @media print {
    .strip {
      display: block;
    }
  }
</style>
