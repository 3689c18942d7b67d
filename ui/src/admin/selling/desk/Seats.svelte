<!-- The seats of a sale: what is held, the plan to choose others on, and alternatives. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { minutes } from '$lib/api/clock';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { BLOCKED } from '$domain/seat-map/house';
  import SeatList from '$domain/seat-map/SeatList.svelte';
  import SeatMap from '$domain/seat-map/SeatMap.svelte';
  import type { LiveHouse } from '$admin/shared/showtimes/live-house.svelte';
  import { estimate, sumOf } from '$admin/shared/desk/basket';
  import { alternatives } from './finding';
  import Held from './Held.svelte';
  import HouseSeats from './BlockedSeatPicker.svelte';
  import { seatsIn } from '$admin/shared/desk/places';
  import type { Sale } from './sale.svelte';
  import Slots from './DeskSlotPicker.svelte';
  import Step from './Step.svelte';
  import { word } from 'texts:admin-desk';

  let { sale, live, step }: { sale: Sale; live: LiveHouse; step: number } = $props();
  const { house } = $derived(sale.desk);
  const { hold } = $derived(sale);
  const shows = () => true;
  let list: HTMLElement | undefined = $state();
  let listed = $state(false);
  let said = $state('');

  const named = (seats: Iterable<number>) => seatsIn([...seats].map((seat) => house.labels[seat] ?? '')).join(' · ');
  const toFind = $derived(sumOf(sale.offers.flatMap((offer) => (offer.area ? [] : sale.counts(offer)))) - sale.mine.size);
  // Once for each hold, so that the list does not change under the clerk's fingers.
  const others = $derived(hold && !sale.reservation && !sale.isRenewal ? untrack(() => {
    const [only, second] = sale.offers.filter((offer) => sale.counts(offer).some(Boolean));
    return only && !only.area && !second ? alternatives(house, sale.offers, only, sale.counts(only), sale.mine) : [];
  }) : []);

  // The canvas only redraws seats that it is told about.
  let marked: ReadonlySet<number> = new Set();
  $effect(() => {
    const { mine } = sale;
    for (const seat of [...marked, ...mine]) live.map?.touch(seat);
    marked = mine;
    const [first] = mine;
    if (hold && first !== undefined) live.map?.reveal(first);
  });

  $effect(() => {
    const { spare } = sale;
    untrack(() => live.showAsFree(house, spare));
  });

  let houseSeats: ReturnType<typeof HouseSeats> | undefined = $state();
  function clicked(seat: number): void {
    if (sale.mine.has(seat) || house.isFree(seat)) sale.toggle(seat);
    else if (house.states[seat] === BLOCKED) void houseSeats?.chooseSeat(seat);
  }

  // The plan fills the window, so the list would open out of sight.
  $effect(() => {
    if (listed) void tick().then(() => list?.scrollIntoView());
  });

  export const takeOther = (n: number) => others[n] && sale.swap(others[n]);
  /** Keeps the numbers, and opens the list that the arrow keys move through. A reservation keeps its seats too. */
  export async function chooseByHand(): Promise<void> {
    if (sale.busy || !house.count) return;
    if (!sale.reservation) sale.clearSeats();
    listed = true;
    await tick();
    list?.querySelector<HTMLElement>('[role=gridcell][tabindex="0"]')?.focus();
  }
</script>

<div class="found">
<Step number={2} at={step} title={word(house.count ? 'desk.seats' : 'desk.entry')}>
  {#if sale.left !== undefined}<span data-held><Filled text={word('desk.held')} time={minutes(sale.left)} /></span>{/if}
</Step>
<div class="got" role="status">
  {#if hold}<Held {hold} />
  {:else if sale.mine.size}
    <strong><Exact text={named(sale.mine)} /></strong>{#if toFind > 0}<span class="dim">{word('desk.more', { n: toFind })}</span>{/if}
  {:else}<span class="dim">{word(house.count ? (sale.desk.subscription ? 'desk.subscription.seats' : 'desk.seats.hint') : sale.desk.showtime.timed_entry ? 'desk.slots.hint' : 'desk.seats.none')}</span>{/if}
</div>
</div>
{#if sale.desk.showtime.timed_entry}<Slots current={sale.desk.showtime} free={live.version ? sumOf(sale.offers.map((offer) => offer.free)) : undefined} />{/if}
{#if house.count}
  <div class="plan"><SeatMap bind:this={live.map} {house} mine={sale.mine} {shows} status={live.status} any ontoggle={clicked} onsection={(to) => (live.section = to)} /></div>
  {#if others.length}
    <div>
      <h3>{word('desk.others')}</h3>
      {#each others as other, n (other)}
        <button class="other" type="button" onclick={() => takeOther(n)}><kbd aria-hidden="true">+{n + 1}</kbd><span><strong><Exact text={named(other.seats)} /></strong> <span class="dim small">{other.offer.name}</span></span>{#if !sale.voucher.trim()}<span class="push num"><Exact text={money({ amount: estimate(sale.member.charged([other])), currency: sale.currency })} /></span>{/if}</button>
      {/each}
    </div>
  {/if}
  <details bind:open={listed} bind:this={list}>
    <summary>{word('desk.list')}<kbd aria-hidden="true">M</kbd></summary>
    {#if listed}<SeatList {house} section={live.section} mine={sale.mine} {shows} version={live.version} ontoggle={(seat) => sale.toggle(seat)} onfocus={(seat) => live.map?.show(seat)} onsection={(to) => { live.section = to; live.map?.showSection(to); }} ontell={(text) => (said = text)} />{/if}
  </details>
  <p class="vh" role="status">{said}</p>
{/if}
{#if !sale.desk.subscription}<HouseSeats bind:this={houseSeats} {sale} />{/if}

<style>
  .found { display: grid; gap: var(--s3); }
  @media (width > 50em) and (height >= 40em) {
    :global(.desk:has(.pay :focus)) .found { position: sticky; inset-block-start: var(--head-height); z-index: 2; margin-block: calc(-1 * var(--s2)); padding-block: var(--s2); background: var(--ground); }
  }
  .got { display: flex; flex-wrap: wrap; align-items: center; gap: var(--s1) var(--s3); min-block-size: 2rem; }
  .got :global(strong) { font-size: var(--t-2xl); line-height: 1.25; }
  /* The plan is small, so its label only covers seats while something is wrong. */
  .plan :global([data-status='live']) { opacity: 0; pointer-events: none; }
  .plan :global(.map) { block-size: clamp(18rem, 100vh - 29rem, 44rem); border: 1px solid var(--hair); border-radius: var(--r-panel); }
  .other { display: flex; align-items: center; gap: var(--s2); line-height: 1.2; inline-size: 100%; min-block-size: var(--line-height); padding: 2px 0; border: 0; border-block-end: 1px solid var(--hair); background: none; text-align: start; cursor: pointer; }
  .other > :is(kbd, .num) { flex: none; }
  .other:hover { background: var(--card); }
  details { scroll-margin-block-start: 4rem; }
  summary { gap: var(--s2); min-block-size: var(--control); color: var(--accent); font-weight: 550; text-decoration: none; }
</style>
