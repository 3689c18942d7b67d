<!-- An order's cards, one for each show and subscription, and below them what concerns the order as a whole. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { meta, type Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { copy } from '$lib/components/copy';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { orderLink } from '$shop/my-tickets/bookings';
  import { t } from 'texts:order+tickets';
  import OrderReceiptSection from './OrderReceiptSection.svelte';
  import { packagesIn } from '$domain/orders/items';
  import type { OpenOrder } from './open-order.svelte';
  import OrderRefundList from './OrderRefundList.svelte';
  import ShowtimeTicketButtons from './ShowtimeTicketButtons.svelte';
  import OrderShowtimeCard from './OrderShowtimeCard.svelte';
  import VenueDirectionsSection from './VenueDirectionsSection.svelte';

  type Order = Schemas['Order'];
  type Props = { open: OpenOrder; order: Order; zone: string; onrefunded: (order: Order) => Promise<void> };
  let { open, order, zone, onrefunded }: Props = $props();
  /** With more tickets than this, or a subscription, the receipt is folded and an unpaid invoice comes first. */
  const LARGE = 12;
  const { token, headers, keptAt, paying, changes, valid } = $derived(open);
  const isLarge = $derived(open.tickets.length > LARGE || !!order.season_tickets?.length);
  const justIssued = $derived(changes?.justIssued(order) ?? []);
  const isNew = ({ id }: Schemas['Ticket']) => Number(justIssued.includes(id));
  const cards = $derived.by(() => {
    const tickets = [...open.singles].sort((a, b) => isNew(b) - isNew(a));
    const all = open.performances.flatMap((showtime) => {
      const own = tickets.filter((ticket) => ticket.showtime === showtime.id);
      const rank = own.some(isNew) ? 0 : own.some((ticket) => open.isUsable(ticket)) ? 1 : 2;
      return own.length ? { showtime, tickets: own, rank, startsAt: Date.parse(showtime.starts_at) } : [];
    });
    return all.sort((a, b) => a.rank - b.rank || a.startsAt - b.startsAt);
  });
  const packages = $derived(open.seasonTickets.length ? [...packagesIn(order).keys()] : []);
  const isAhead = $derived(open.performances.some(({ starts_at }) => now() < Date.parse(starts_at)));
  let isCopied = $state(false);

  const wanted = untrack(() => new URLSearchParams(here.query).get('show'));
  let list: HTMLElement | undefined = $state();
  /** For a show that is cancelled or postponed, its notice matters more than its card: the choice is there. */
  const findWanted = () =>
    [...document.querySelectorAll<HTMLElement>('[data-notice], [data-show]')].find(
      ({ dataset }) => (dataset.notice ?? dataset.show) === wanted,
    );
  /** What is above the wanted show grows as codes and buttons arrive, so it is followed until the visitor acts. */
  $effect(() => {
    if (!wanted || !list) return;
    const element = list;
    const observer = new ResizeObserver(() => findWanted()?.scrollIntoView());
    const stop = () => observer.disconnect();
    const inputs = ['wheel', 'pointerdown', 'keydown', 'focusin'];
    observer.observe(element.parentElement ?? element);
    for (const input of inputs) (input === 'focusin' ? element : window).addEventListener(input, stop);
    return () => {
      stop();
      for (const input of inputs) removeEventListener(input, stop);
    };
  });

  async function share(): Promise<void> {
    const link = location.origin + orderLink(order.id, token);
    isCopied = await copy(link);
    if (!isCopied) prompt(t('link.copy'), link);
  }
</script>

{#snippet invoice()}
  {#if paying && order.unpaid}<paying.Invoiced unpaid={order.unpaid} transfer={order.transfer} {zone} />{/if}
{/snippet}

{#if changes && order.exchange_payment && !keptAt}
  <changes.Payment
    {order}
    exchange={order.exchange_payment}
    options={open.options}
    {headers}
    onchanged={() => open.load()}
  />
{/if}
{#if changes}<changes.Returned
    {order}
    tickets={order.tickets.filter((one) => !open.isInSeason(one))}
    {headers}
    nameOf={open.nameOf}
    onchanged={() => open.load()}
  />{/if}
{#if isLarge}{@render invoice()}{/if}
{#if cards.length || packages.length}
  <div class="cards" bind:this={list}>
    {#each packages as id (id)}{#if open.season}<open.season.Season {open} {order} {id} {onrefunded} />{/if}{/each}
    {#each cards as { showtime, tickets } (showtime.id)}
      <OrderShowtimeCard {open} {showtime} {tickets}>
        {#snippet about()}
          {#if open.hasSeveral && (showtime.state === 'cancelled' || showtime.state === 'postponed')}
            <p><span class="tag warn">{t(`find.show.${showtime.state}`)}</span></p>
          {/if}
        {/snippet}
        <ShowtimeTicketButtons {open} {order} {showtime} {onrefunded} />
      </OrderShowtimeCard>
    {/each}
  </div>
{/if}
{#if open.seasonProblem && !keptAt}<ProblemBox problem={open.seasonProblem} retry={() => open.load()} />
{:else if open.optionsProblem && !keptAt}<ProblemBox problem={open.optionsProblem} retry={() => open.load()} />{/if}
{#if order.asked?.length && valid.length && !keptAt}
  {#await import('$domain/orders/Answered.svelte') then { default: Answered }}
    <Answered {order} {headers} buyer={{ isAhead }} onsaved={(saved) => open.show(saved)} />
  {/await}
{/if}
{#if open.lines}<open.lines.Section {open} {order} />{/if}
<VenueDirectionsSection {open} />
{#if token}
  <div class="link no-print">
    <button class="button small" type="button" onclick={share}>{t(isCopied ? 'link.copied' : 'link.copy')}</button>
    <p class="small dim">{t('link.more')}</p>
  </div>
{/if}
{#if valid.length && token && !keptAt && meta('push').length}
  {#await import('$shop/messages/Notify.svelte') then { default: Notify }}
    <Notify about={{ order: order.id }} {headers} />
  {/await}
{/if}
{#if (valid.length || order.text_messages_to) && !keptAt && meta('sms').length}
  {#await import('$shop/messages/TextMessageOptInForm.svelte') then { default: TextMe }}
    <TextMe kind="order" about={order} {headers} />
  {/await}
{/if}

{#if !isLarge}{@render invoice()}{/if}
{#if changes && order.exchanges?.length}<changes.History {order} {zone} />{/if}
<OrderRefundList {open} {order} {zone} />
<OrderReceiptSection {open} {order} isFolded={isLarge} />

<style>
  .cards {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s6);
  }
  .link {
    margin-block-start: var(--s5);
  }
  .link p {
    margin-block-start: var(--s2);
  }
</style>
