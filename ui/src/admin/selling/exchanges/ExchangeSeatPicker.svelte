<!-- The new places of an exchange: the proposed ones, or those picked on the seat map, with their ticket types. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import '$domain/seat-map/seats.css';
  import type { Schemas } from '$lib/api/client';
  import { cluster, minutes } from '$lib/api/clock';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import SeatList from '$domain/seat-map/SeatList.svelte';
  import SeatMap from '$domain/seat-map/SeatMap.svelte';
  import { withChecked } from '$admin/kit/checked';
  import { offersOf } from '$admin/shared/desk/basket';
  import { isNearEnd, onActivity } from '$admin/shared/desk/hold-time';
  import { chosenAt } from '$admin/selling/desk/finding';
  import Held from '$admin/selling/desk/Held.svelte';
  import { GROUP_PLACES_MAX } from '$admin/kit/limits';
  import { LiveHouse } from '$admin/shared/showtimes/live-house.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import type { NewHold } from './new-hold.svelte';
  import { nextType, oneMore, type Seat } from './places';
  import { t } from 'texts:admin-desk+admin-exchange';

  /** With `like`, one more place like those tickets is proposed. */
  type Props = { target: NewHold; oldTypes: string[]; like?: Schemas['Ticket'][] | undefined };
  let { target = $bindable(), oldTypes, like }: Props = $props();
  const live = new LiveHouse(untrack(() => target.showtime));
  const COLOURS = 5;
  const shows = () => true;
  let isListed = $state(false);
  let said = $state('');
  let timeLeft = $state(0);

  const { house } = $derived(live);
  const { hold, places } = $derived(target);
  const mine: ReadonlySet<number> = $derived(new Set(house ? places.seats.map(({ id }) => house.ids.indexOf(id)) : []));
  const areaOffers = $derived(house && live.version ? offersOf(house).filter(({ area }) => area) : []);
  const typesOf = (tier: string) => house?.tiers.find(({ id }) => id === tier)?.types ?? [];
  const typeName = (seat: Seat) => typesOf(seat.tier).find(({ id }) => id === seat.ticket_type)?.name ?? '';
  const inArea = (area: string, type?: string) =>
    places.areas.filter((one) => one.area === area && (one.ticket_type ?? undefined) === type);

  /** Whether the clerk has touched the page since the hold got its time. */
  let isAttended = false;
  onMount(() => onActivity(() => (isAttended = true)));
  $effect(() => {
    if (!hold) return;
    const held = hold;
    const tick = () => {
      timeLeft = Date.parse(held.expires_at) - cluster.now();
      if (timeLeft < 0) target.forget({ code: 'hold-expired', status: 410 });
      else if (isAttended && live.of && isNearEnd(timeLeft, live.of.showtime.hold_ttl_seconds)) {
        isAttended = false;
        target.extend();
      }
    };
    untrack(tick);
    const timer = setInterval(tick, 500);
    return () => clearInterval(timer);
  });

  const isKnown = $derived(live.version > 0);
  $effect(() => {
    if (house && isKnown) untrack(() => like && target.isProposal && target.propose(oneMore(house, like)));
  });

  // The canvas only redraws seats that it is told about.
  let marked: number[] = [];
  $effect(() => {
    for (const seat of [...marked, ...mine]) live.map?.touch(seat);
    marked = [...mine];
    if (target.isProposal && marked[0] !== undefined) live.map?.reveal(marked[0]);
  });

  /** As at the desk, the first click on a free seat replaces the proposed ones. */
  function toggle(seat: number): void {
    if (!house) return;
    const { id, tier } = chosenAt(house, seat);
    if (mine.has(seat)) return target.pick({ ...places, seats: places.seats.filter((one) => one.id !== id) });
    if (!house.isFree(seat)) return;
    const { seats, areas } = target.isProposal ? { seats: [], areas: [] } : places;
    const ticket_type = nextType(oldTypes, seats.map(typeName), typesOf(tier));
    target.pick({ areas, seats: [...seats, { id, tier, ticket_type, label: house.labels[seat] ?? '' }] });
  }
  function setType(seat: Seat, ticket_type: string): void {
    target.pick({ ...places, seats: places.seats.map((one) => (one === seat ? { ...one, ticket_type } : one)) });
  }
  function setCount(area: string, ticket_type: string | undefined, typed: number): void {
    const quantity = Math.min(GROUP_PLACES_MAX, Math.max(0, Math.floor(typed) || 0));
    const others = places.areas.filter((one) => !inArea(area, ticket_type).includes(one));
    target.pick({ ...places, areas: [...others, { area, ticket_type, quantity }] });
  }
  function showSection(section: number): void {
    live.section = section;
    live.map?.showSection(section);
  }
</script>

<div class="row held">
  <span class="row" role="status">
    {#if hold}<Held {hold} />{/if}
  </span>
  {#if hold}<span class="push small dim"><Filled text={t('desk.held')} time={minutes(timeLeft)} /></span>{/if}
</div>
{#if target.problem}<Refusal problem={target.problem} retry={() => target.update()} />{/if}
{#each target.needed as override (override)}
  <label class="note warn check">
    <input
      type="checkbox"
      value={override}
      bind:checked={
        () => target.allowed.includes(override),
        (on) => (target.allowed = withChecked(target.needed, target.allowed, override, on))
      }
      onchange={() => target.update()}
    />
    <span><strong>{t(`desk.override.${override}`)}</strong><br />{t('desk.override.log')}</span>
  </label>
{/each}
{#if live.problem}<Refusal problem={live.problem} />
{:else if house}
  {#if house.count}
    <p class="small dim">{t('swap.seats.pick')}</p>
    <div class="plan">
      <SeatMap
        bind:this={live.map}
        {house}
        {mine}
        {shows}
        status={live.status}
        any
        ontoggle={toggle}
        onsection={(to) => (live.section = to)}
      />
    </div>
    <div class="legend">
      {#each house.tiers as { id, name, types: [usual] }, index (id)}
        {#if usual}<span class="row">
            <i class="swatch" data-tier={Math.min(index, COLOURS - 1)}></i><Exact
              text="{name} {money(usual.further, true)}"
            />
          </span>{/if}
      {/each}
    </div>
    <details bind:open={isListed}>
      <summary>{t('desk.list')}</summary>
      {#if isListed}<SeatList
          {house}
          section={live.section}
          {mine}
          {shows}
          version={live.version}
          ontoggle={toggle}
          onfocus={(seat) => live.map?.show(seat)}
          onsection={showSection}
          ontell={(text) => (said = text)}
        />{/if}
    </details>
    <p class="vh" role="status">{said}</p>
  {/if}
  <div class="fields">
    {#each places.seats.filter(({ tier }) => typesOf(tier).length > 1) as seat (seat.id)}
      <label class="field">
        <span><Exact text={seat.label} /></span>
        <select value={seat.ticket_type} onchange={(event) => setType(seat, event.currentTarget.value)}>
          {#each typesOf(seat.tier) as { id, name, further } (id)}<option value={id} translate="no">
              {name} · {money(further)}
            </option>{/each}
        </select>
      </label>
    {/each}
    {#each areaOffers as { area = '', name, types, free } (area)}
      {#each types as type (type.id)}
        <label class="field">
          <span><Exact text={[name, type.id && type.name, money(type.further)].filter(Boolean).join(' · ')} /></span>
          <input
            type="number"
            min="0"
            max={GROUP_PLACES_MAX}
            placeholder="0"
            value={inArea(area, type.id).reduce((sum, { quantity }) => sum + quantity, 0) || ''}
            oninput={(event) => setCount(area, type.id, event.currentTarget.valueAsNumber)}
          />
          <span class="hint">{t('desk.left', { n: free })}</span>
        </label>
      {/each}
    {/each}
  </div>
{/if}

<style>
  .held {
    min-block-size: 2rem;
  }
  .held :global(strong) {
    font-size: var(--t-2xl);
    line-height: 1.25;
  }
  .plan :global(.map) {
    block-size: clamp(16rem, 100vh - 30rem, 25rem);
    border: 1px solid var(--hair);
    border-radius: var(--r-panel);
  }
  summary {
    min-block-size: var(--control);
  }
</style>
