<!-- The seat page: loads a performance or a subscription, its plan and what the buyer already has of it, and keeps them
     up to date. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import '$domain/seat-map/seats.css';
  import { client, given, type Schemas } from '$lib/api/client';
  import { queued } from '$lib/api/kept';
  import { now } from '$lib/api/now.svelte';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { askWhetherItSells } from '$lib/api/sells.svelte';
  import { type Hold, itemFor, joiningAt } from '$shop/basket/store.svelte';
  import { day, dayShort, lastDay, time, yourTime } from '$lib/i18n/format';
  import { t } from 'texts:base';
  import { mayBeMember } from '$domain/memberships/proof';
  import { wear } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { printOn } from '$lib/components/paper.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import { House } from '$domain/seat-map/house';
  import type SeatMap from '$domain/seat-map/SeatMap.svelte';
  import { tiersOf } from '$domain/seat-map/tiers';
  import { statusAt, wayOf } from '$domain/showtimes/sale-status';
  import type { SeasonSale } from '$shop/subscriptions/sale.svelte';
  import { eventLink } from '$shop/events/url-state';
  import type List from '$shop/seat-picker/PlaceListView.svelte';
  import { LiveSeats } from '$shop/seat-picker/live-seats.svelte';
  import { learnNeedFromBasket, loadOwnHolds } from '$shop/seat-picker/own-holds';
  import SeatPicker from '$shop/seat-picker/SeatPicker.svelte';
  import { savedSelection, Selection } from '$shop/seat-picker/selection.svelte';

  let { id }: { id: string } = $props();

  /** The longest that the first picture waits for the seats' states. */
  const STATES_WAIT_MS = 100;

  const isSeason = untrack(() => id.startsWith('pkg_'));
  let season: SeasonSale | undefined = $state.raw();
  let event: Pick<Schemas['Event'], 'title' | 'organization' | 'images'> | undefined = $state.raw();
  let venue = $state('');
  let selection: Selection | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  let paused = $state(false);
  let map: ReturnType<typeof SeatMap> | undefined = $state();
  let list: ReturnType<typeof List> | undefined = $state();
  printOn('whole', () => event?.images?.[0]);

  const live = new LiveSeats(
    untrack(() => id),
    {
      get shows() {
        return selection?.shows ?? (() => true);
      },
      isMoving: () => !!map?.inHand(),
      seatChanged(seat) {
        map?.touch(seat);
        list?.changed(seat);
        // After the rest of the frame, so that the next best seats are not among those that it takes.
        if (selection?.seats.has(seat)) queueMicrotask(() => selection?.dropTaken());
      },
      counted: () => map?.recounted(),
      ownSeatChanged: () => void reloadHolds(),
      changed: () => void load(),
    },
  );
  $effect(() => {
    const makeFeed = season?.makeFeed;
    return problem || paused || (isSeason && !makeFeed) ? undefined : untrack(() => live.follow(makeFeed));
  });

  async function loadAccess(showtime: Schemas['Showtime'], hold: Hold | undefined) {
    const status = statusAt(showtime.sale, now());
    const hasBenefits = !isSeason && (mayBeMember() || joiningAt(showtime.organization));
    const hasPresale = wayOf(status) === 'later' && showtime.presales?.length;
    if (!hasBenefits && !hasPresale && status !== 'members_only' && !showtime.only_for?.length) return undefined;
    const access = new (await import('$shop/memberships/seat-page-parts')).SeatAccess(showtime, hold);
    await access.load();
    return access;
  }

  async function load(): Promise<void> {
    problem = undefined;
    try {
      const sale = isSeason ? await (await import('$shop/subscriptions/sale.svelte')).loadSale(id) : undefined;
      if (isSeason && !sale) return go(`/subscriptions/${id}`, true);
      const [showtime, own] = await Promise.all([
        sale?.showtime ?? given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime: id } } })),
        loadOwnHolds(id),
        learnNeedFromBasket(id),
      ]);
      // Whoever holds seats has had their turn, and may still see and change them after it.
      if (showtime.queue && (queued(id).until ?? 0) <= Date.now() && !own.hold && !own.unpaid.length)
        return go(`/q/${id}`, true);
      // The line is idle while the page is built. The picker imports this again, and says if that fails.
      import('$shop/seat-picker/deferred-parts').catch(() => undefined);
      const [geometry, of, access] = await Promise.all([
        given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan: showtime.plan ?? '' } } })),
        sale?.event ?? given(client.GET('/api/v1/events/{event}', { params: { path: { event: showtime.event } } })),
        loadAccess(showtime, own.hold),
      ]);
      void wear(of.organization);
      const house = new House(geometry, sale?.tiers ?? access?.tiers ?? tiersOf(showtime), showtime);
      sale?.attach(house);
      const made = new Selection(showtime, house, live, (seats, areas) => map?.frame(seats, areas), sale, access);
      const saved = savedSelection(id);
      made.voucher = own.hold?.voucher ?? (own.hold && saved.hadVoucher ? '' : saved.voucher) ?? '';
      if (!own.hold) made.voucher ||= access?.chosen.code ?? '';
      // Before the saved seats, which the code may have opened. If it is refused now, "Add to basket" will say so.
      if (made.voucher && !sale)
        await (await import('$shop/seat-picker/deferred-parts')).applyPromoCode(made).catch(() => undefined);
      made.setHold(own.hold);
      made.heldAtFirst = own.hold;
      made.unpaid = own.unpaid;
      made.restore(saved);
      [selection, season] = [made, sale];
      live.attach(house);
      void live.known.then(() => made.dropTaken());
      // For scenarios and benchmarks.
      Object.assign(window, { usherHouse: house });
      if (showtime.venue)
        given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue: showtime.venue } } })).then(
          ({ name }) => (venue = name),
          () => undefined,
        );
      // Building the page keeps a phone busy for longer than a round trip, so the feed gets to subscribe first.
      // The states of subscriptions and standing areas take another request, which is not worth waiting for.
      if (!sale && !house.areas.length)
        await Promise.race([live.known, new Promise((done) => setTimeout(done, STATES_WAIT_MS))]);
      event = of;
    } catch (error) {
      problem = problemOf(error);
    }
  }
  onMount(() => {
    void load();
    void askWhetherItSells();
  });

  let isReloading = false;
  /** The hold has ended, or was changed in another tab. A selection that the buyer has not touched follows it. */
  async function reloadHolds(): Promise<void> {
    if (!selection || selection.busy || isReloading) return;
    isReloading = true;
    const own = await loadOwnHolds(id).catch(() => undefined);
    if (own && !selection.busy) {
      const follows = selection.isInBasket || !selection.lines.length;
      const hasExpired = Date.parse(selection.hold?.expires_at ?? '') <= now();
      selection.setHold(own.hold);
      selection.unpaid = own.unpaid;
      if (follows && own.hold) selection.adopt(own.hold);
      else if (follows && !hasExpired) selection.choose([]);
      live.refresh();
    }
    isReloading = false;
  }
  $effect(() => {
    if (!selection) return;
    const { hold } = selection;
    const isOver = hold && Date.parse(hold.expires_at) <= now();
    if (isOver || itemFor(id)?.hold !== hold?.id) untrack(reloadHolds);
  });
</script>

{#snippet icon(path: string)}<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d={path} /></svg>{/snippet}

<Title
  text={event && selection
    ? `${event.title}, ${season?.dates ?? day(selection.showtime.starts_at, selection.showtime.zone ?? 'UTC')}`
    : ''}
/>
{#if problem}
  <div class="wrap">
    <h1 class="rule">{problem.status === 404 ? t('notfound.title') : t('problem.title')}</h1>
    <ProblemBox {problem} retry={load} />
    <p><a class="button" href="/">{t('back.programme')}</a></p>
  </div>
{:else if event && selection}
  {const { starts_at: start, queue } = $derived(selection.showtime)}
  {const zone = $derived(selection.showtime.zone ?? 'UTC')}
  {const back = $derived(season?.link ?? eventLink(selection.showtime))}
  {const local = $derived(yourTime(start, zone))}
  {const turnEnd = $derived(queue ? untrack(now) + (queued(id).until ?? 0) - Date.now() : 0)}
  <SeatPicker {selection} {event} bind:paused bind:map bind:list>
    {#snippet heading()}
      <a class="round" href={back} aria-label={t('back.event')}>{@render icon('M19 12H5m6-7-7 7 7 7')}</a>
      <div>
        <h1>{event?.title}</h1>
        <p>
          {#if season}{season.dates}{:else}
            {dayShort(start, zone)}, <Exact text={time(start, zone)} />{lastDay(selection?.showtime ?? {})}
            {#if local}({t('your.time', { time: local })}){/if}{/if}
          {#if venue}<span class="venue">· {venue}</span>{/if}
        </p>
        {#if turnEnd > now()}
          <p data-turn>
            <Filled text={t('queue.until')} time={time(new Date(turnEnd).toISOString(), zone)} />
          </p>
        {/if}
      </div>
    {/snippet}
  </SeatPicker>
{:else}
  <div class="wrap skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
{/if}
