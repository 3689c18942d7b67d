<!-- Choosing seats of a showtime: the plan fills the window, the same house is there as a list, the best seats are proposed; live.
     What is chosen stands beside it, on a phone below it, and is held when one goes on to checkout. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import '../seats/seats.css';
  import { client, drawn, given, type Schemas, socketNode } from '../api/client';
  import { Skew } from '../api/clock';
  import { now } from '../api/now.svelte';
  import { allKept, forget, holdToken, keep, type Kept, queued, queueTicket } from '../api/kept';
  import { type Problem, problemOf, sellsNothing } from '../api/problem';
  import { askWhetherItSells, sells } from '../api/sells.svelte';
  import { date, day, money, time, yourTime } from '../i18n/format';
  import { say } from '../i18n/words.svelte';
  import { Feed, type Socket, type Status } from '../live/feed';
  import type { Frame, Snapshot } from '../live/wire';
  import { wear } from '../parts/brand.svelte';
  import Exact from '../parts/Exact.svelte';
  import Filled from '../parts/Filled.svelte';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import Title from '../parts/Title.svelte';
  import { printOn } from '../parts/paper.svelte';
  import { go } from '../router.svelte';
  import { alike, type Best as Asked, lacking } from '../seats/alike';
  import Areas from '../seats/Areas.svelte';
  import { areTogether, bestSeats } from '../seats/best';
  import Best from '../seats/Best.svelte';
  import { areaLine, isSame, type Line, linesOf, places, seatLine, wanted } from '../seats/cart';
  import Notices from '../seats/Notices.svelte';
  import { readSeats } from '../seats/read';
  import { type Area, BLOCKED, COMPANION, FREE, HELD, House, type TicketType, WHEELCHAIR } from '../seats/house';
  import { tiersOf } from '../seats/tiers';
  import type SeatList from '../seats/SeatList.svelte';
  import SeatMap from '../seats/SeatMap.svelte';
  import Basket from '../seats/Basket.svelte';

  let { id }: { id: string } = $props();
  /** The list and the counts follow the map at most so often; it is the map that shows each change. */
  const LIST_EVERY_MS = 300;
  /** Somebody in the list hears of others' seats at most so often. */
  const TOLD_EVERY_MS = 15_000;

  let showtime: Schemas['Showtime'] | undefined = $state.raw();
  let event: Schemas['Event'] | undefined = $state.raw();
  let venue: Schemas['Venue'] | undefined = $state.raw();
  let house: House | undefined = $state.raw();
  let problem: Problem | undefined = $state();
  let refusal: Problem | undefined = $state();
  let status: Status | 'paused' = $state('connecting');
  let paused = $state(false);
  let lines: Line[] = $state.raw([]);
  let tiersOn: ReadonlySet<number> = $state.raw(new Set());
  let onlyWheelchair = $state(false);
  let quantity = $state(2);
  let section = $state(0);
  let version = $state(0);
  let busy = $state(false);
  let voucher = $state('');
  /** What a voucher opens that is off sale for others: seats, and places of areas; and what is said of it. */
  let opened: { seats: ReadonlySet<number>; areas: Record<string, number>; told: string } = $state.raw({ seats: new Set(), areas: {}, told: '' });
  let said = $state('');
  let lost: Line[] = $state.raw([]);
  let held: { kept: Kept; hold: Schemas['Hold'] } | undefined = $state.raw();
  let heldFor = $state(0);
  let map: ReturnType<typeof SeatMap> | undefined = $state();
  let list: ReturnType<typeof SeatList> | undefined = $state();
  /** The house is shown as a list; where it has no numbered seats there is nothing else. */
  let asList = $state(false);
  /** Comes when it is wanted. */
  let List: typeof SeatList | undefined = $state.raw();
  /** Why it did not come. */
  let listless: Problem | undefined = $state.raw();
  const skew = new Skew();
  printOn('whole', () => event?.images?.[0]);

  const mine = $derived(new Set(lines.flatMap((line) => (line.seat === undefined ? [] : [line.seat]))));
  const shows = $derived.by(() => {
    const [on, chairs] = [tiersOn, onlyWheelchair];
    // Companions' seats can be had with wheelchair places, but are none.
    return (tier: number, attributes: number, counts = false) => (on.size === 0 || on.has(tier)) && (!chairs || (attributes & (counts ? WHEELCHAIR : WHEELCHAIR | COMPANION)) !== 0);
  });
  // The list is open where there is some of what is shown.
  $effect(() => {
    void shows;
    const of = list;
    if (of) untrack(() => (section = of.seek()));
  });
  const most = $derived(Math.min(showtime?.max_places_per_order ?? 10, showtime?.max_places_per_buyer ?? Infinity));
  const zone = $derived(showtime?.zone ?? 'UTC');
  const selling = $derived(sells() && showtime?.state === 'on_sale' && (!showtime.on_sale_from || Date.parse(showtime.on_sale_from) <= now()) && Date.parse(showtime.starts_at) > now());
  /** What the visitor holds already is free to them. */
  const own = $derived(new Set(held?.hold.places.map((place) => house?.ids.indexOf(place.id) ?? -1)));
  $effect(() => {
    const one = held;
    if (!one) return;
    const look = () => {
      const rest = skew.until(one.hold.expires_at);
      heldFor = rest;
      if (!rest) held = undefined;
    };
    look();
    const timer = setInterval(look, 500);
    return () => clearInterval(timer);
  });

  let counting: ReturnType<typeof setTimeout> | undefined;
  function recount(): void {
    counting ??= setTimeout(() => {
      counting = undefined;
      if (map?.inHand()) return recount();
      house?.recount(shows);
      version += 1;
      map?.recounted();
    }, LIST_EVERY_MS);
  }
  $effect(() => {
    void shows;
    untrack(() => {
      house?.recount(shows);
      version += 1;
    });
  });

  const turnEnds = () => (showtime?.queue ? queued(id).until : undefined);
  const mustQueue = () => !!showtime?.queue && (turnEnds() ?? 0) <= Date.now();

  async function load(): Promise<void> {
    problem = undefined;
    try {
      const path = { showtime: id };
      showtime = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path } }));
      if (mustQueue()) return go(`/q/${id}`, true);
      const [geometry, of] = await Promise.all([
        given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan: showtime.plan ?? '' } } })),
        given(client.GET('/api/v1/events/{event}', { params: { path: { event: showtime.event } } })),
      ]);
      event = of;
      quantity = Math.min(quantity, most);
      void wear(of.organization);
      house = new House(geometry, tiersOf(showtime), showtime);
      // For tests and for whoever looks into it.
      (window as unknown as { usherHouse?: House }).usherHouse = house;
      built(house);
      section = house.sections.find((s) => s.seats.length)?.index ?? 0;
      if (showtime.venue) given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue: showtime.venue } } })).then((v) => (venue = v), () => undefined);
      void findHeld();
    } catch (error) {
      problem = problemOf(error);
    }
  }
  onMount(() => {
    void load();
    void askWhetherItSells();
    return () => clearTimeout(anew);
  });

  /** A hold of this showtime that is still running: the visitor came back from checkout. */
  async function findHeld(): Promise<void> {
    for (const kept of allKept().filter((one) => one.showtime === id && !one.order)) {
      const hold = await given(client.GET('/api/v1/holds/{hold}', { params: { path: { hold: kept.hold } }, headers: holdToken(kept.token) })).catch(() => undefined);
      if (hold?.state === 'active') {
        skew.learn(hold.now ?? undefined);
        held = { kept, hold };
        if (!house) return;
        for (const seat of own) set(house, seat, HELD);
        if (!lines.length) [lines, voucher] = [linesOf(house, hold), hold.voucher ?? ''];
        return;
      }
      if (hold && hold.state !== 'confirmed') forget(kept.hold);
    }
  }
  async function giveBack(): Promise<void> {
    const one = held;
    if (!one) return;
    try {
      await given(client.DELETE('/api/v1/holds/{hold}', { params: { path: { hold: one.kept.hold } }, headers: holdToken(one.kept.token) }));
    } catch (error) {
      // Refused, it is over already. Not answered, it is still held, and must not be forgotten.
      const { status } = problemOf(error);
      if (status < 400 || status >= 500) throw error;
    }
    held = undefined;
    forget(one.kept.hold);
  }

  /** Not only the hold is given back: nothing of it is chosen any more. */
  async function letGo(): Promise<void> {
    const theirs = new Set(house && held ? linesOf(house, held.hold).map((line) => line.key) : []);
    try {
      await giveBack();
      lines = lines.filter((line) => !theirs.has(line.key));
    } catch (error) {
      refusal = problemOf(error);
    }
  }

  // What is free is asked for at once, beside the plan: neither waits for the other.
  let built: (of: House) => void = () => undefined;
  const building = new Promise<House>((done) => (built = done));
  $effect(() => {
    if (problem) return;
    if (paused) {
      status = 'paused';
      return;
    }
    const feed = new Feed(id, {
      open: (failures) => new WebSocket(`${socketNode(failures)}/api/v1/live`, ['usher.live.v1+binary']) as unknown as Socket,
      snapshot: (index) => readSeats(id, building, index),
      onSnapshot: (snapshot) => house && begin(house, snapshot),
      onFrame: (frame) => house && apply(house, frame),
      onStatus: (now) => (status = now),
      // It says so by itself.
      onGone: () => void load(),
    });
    untrack(() => feed.start());
    // Which index the map shows.
    (window as unknown as { usherFeed?: Feed }).usherFeed = feed;
    return () => feed.stop();
  });

  let others = 0;
  let told = 0;
  function set(of: House, seat: number, said: number): void {
    // Where every kind of ticket is hidden, nothing is sold without a voucher.
    const closed = said === FREE && of.tiers[of.tier[seat] as number]?.types.length === 0;
    const state = closed ? BLOCKED : (said === HELD && own.has(seat)) || (said === BLOCKED && opened.seats.has(seat)) ? FREE : said;
    const before = of.states[seat];
    if (before === state) return;
    of.states[seat] = state;
    // The first of all are drawn together.
    if (of.known) {
      map?.touch(seat);
      list?.changed(seat);
    }
    // After a lost answer they may be the visitor's own: the next click tells.
    if (state !== FREE && mine.has(seat) && !busy && !unanswered.key) lose([seat]);
    else if (before === FREE && of.section[seat] === section) others += 1;
  }
  function begin(of: House, snapshot: Snapshot): void {
    const seats = Math.min(of.count, snapshot.states.length);
    for (let i = 0; i < seats; i++) set(of, i, snapshot.states[i] as number);
    others = 0;
    if (of.known) return recount();
    of.known = true;
    of.recount(shows);
    version += 1;
    map?.recounted();
  }
  const listed = $derived(asList || house?.count === 0);
  $effect(() => {
    if (asList && !List) untrack(loadList);
  });
  async function loadList(): Promise<void> {
    listless = undefined;
    try {
      List = (await import('../seats/SeatList.svelte')).default;
    } catch (error) {
      listless = problemOf(error);
    }
  }
  function apply(of: House, frame: Frame): void {
    for (const packed of frame.seats) if (packed >>> 2 < of.count) set(of, packed >>> 2, packed & 3);
    for (let k = 0; k < frame.areas.length; k += 2) of.areaFree[frame.areas[k] as number] = frame.areas[k + 1] as number;
    recount();
    if (others && list?.inUse() && performance.now() - told > TOLD_EVERY_MS) {
      told = performance.now();
      said = say('told.taken', { n: others, section: of.sections[section]?.name ?? '' });
      others = 0;
    }
  }

  /** Seats that somebody else was faster to take. Who did not choose them is proposed the next best. */
  function lose(seats: number[]): void {
    if (isProposed()) {
      lines = lines.filter((line) => line.seat === undefined);
      for (const seat of seats) map?.touch(seat);
      anew ??= setTimeout(() => {
        anew = undefined;
        if (!mine.size) propose(true);
      });
      return;
    }
    lost = [...lost, ...lines.filter((line) => line.seat !== undefined && seats.includes(line.seat))];
    lines = lines.filter((line) => line.seat === undefined || !seats.includes(line.seat));
    for (const seat of seats) map?.touch(seat);
    version += 1;
  }

  function toggle(seat: number): void {
    if (!house) return;
    refusal = undefined;
    lost = [];
    if (mine.has(seat)) lines = lines.filter((line) => line.seat !== seat);
    else if (places(lines) >= most) {
      refusal = { code: 'too-many-places', status: 422, max: most };
      said = say('max.reached', { n: most });
      return;
    } else {
      const line = seatLine(house, seat);
      if (line) lines = [...lines, line];
    }
    map?.touch(seat);
    said = '';
  }

  function setArea(area: number, type: TicketType, to: number): void {
    if (!house) return;
    const line = areaLine(house, area, to, type);
    if (!line) return;
    const rest = lines.filter((one) => one.key !== line.key);
    lines = to > 0 ? (lines.some((one) => one.key === line.key) ? lines.map((one) => (one.key === line.key ? line : one)) : [...lines, line]) : rest;
    refusal = undefined;
  }
  /** `version` is what says that plain arrays have changed. */
  const freeIn = (area: Area) => (version >= 0 ? (house?.areaFree[area.index] ?? 0) + (opened.areas[area.id] ?? 0) : 0);
  /** Nothing is left, of whatever price. */
  const soldOut = $derived(version >= 0 && !!house?.known && !held && !house.areas.some((area) => freeIn(area)) && !house.states.some((_, seat) => house?.isFree(seat)));
  const setType = (key: string, type: TicketType) => (lines = lines.map((line) => (line.key === key ? { ...line, type } : line)));

  /** What the page chose and nobody has changed. */
  let proposed = '';
  let anew: ReturnType<typeof setTimeout> | undefined;
  const seatsOf = (of: Line[]) => of.flatMap((line) => line.seat ?? []).join();
  const isProposed = () => mine.size > 0 && seatsOf(lines) === proposed;
  /** Chooses the best that there is of what is shown; nothing is held before checkout. */
  function propose(again = false): void {
    const of = house;
    if (!of) return;
    const seats = bestSeats(of, { quantity, chairs: onlyWheelchair ? 1 : 0, tiers: tiersOn });
    // Nothing is held that nobody asked for.
    if (!seats.length && again) return void (refusal = { code: 'not-enough-places', status: 409 });
    const only = tiersOn.size === 1 ? of.tiers[[...tiersOn][0] as number]?.id : undefined;
    // The server has the last word: it may have others, or says why there are none.
    if (!seats.length) return void hold({ quantity, ...(only ? { tier: only } : {}), ...(onlyWheelchair ? { accessible: 1 } : {}) });
    [refusal, lost] = [undefined, []];
    const before = [...mine];
    lines = [...seats.flatMap((seat) => seatLine(of, seat) ?? []), ...lines.filter((line) => line.area !== undefined)];
    proposed = seatsOf(lines);
    for (const seat of [...before, ...seats]) map?.touch(seat);
    map?.reveal(seats[seats.length >> 1] as number);
    said = [again ? say('best.again') : '', areTogether(of, seats) ? '' : say('apart', { n: quantity })].filter(Boolean).join(' ');
  }
  /** As many as were lost and are left, and like them; places in areas stay. */
  const similar = () => hold(alikeMine(), lines.filter((line) => line.area !== undefined));
  const alikeMine = () => alike([...lost, ...lines.filter((line) => line.seat !== undefined)].map((line) => ({ tier: line.tier.id, ticket_type: line.type.id, attributes: line.attributes & WHEELCHAIR ? ['wheelchair'] : [] })));

  /** What was asked for last and not answered: asked for again it is the same hold, and nobody loses seats to themselves. */
  let unanswered = { body: '', key: '' };
  /** Holds what is chosen, or the best of a kind with some areas, and goes on to checkout. */
  async function hold(best?: Asked, areas: Line[] = []): Promise<void> {
    if (!house || !showtime || busy) return;
    if (held && !best && isSame(lines, linesOf(house, held.hold)) && voucher.trim() === (held.hold.voucher ?? '')) return go(`/c/${held.hold.id}`);
    // Before anything that is held is given back.
    if (mustQueue()) return go(`/q/${id}`);
    busy = true;
    refusal = undefined;
    lost = [];
    const code = voucher.trim() || undefined;
    const body = best
      ? { best_available: best, areas: wanted(house, areas).areas, ...(code ? { voucher: code } : {}) }
      : wanted(house, lines, code);
    const text = JSON.stringify(body);
    if (unanswered.body !== text) unanswered = { body: text, key: drawn() };
    try {
      // What is held stays so until there is something else, unless it, or its voucher, is wanted again.
      if (!best || held?.hold.voucher) await giveBack();
      const ask = (more = {}) => given(client.POST('/api/v1/showtimes/{showtime}/holds', { params: { path: { showtime: id } }, headers: { 'Idempotency-Key': unanswered.key, ...queueTicket(id), ...more }, body: body as Schemas['HoldBody'] }));
      const made = await ask().catch(async (error: unknown) => {
        if (problemOf(error).code !== 'proof-required') throw error;
        said = say('proof.working');
        return (await import('./queue/proof')).withProof(error, ask).finally(() => (said = ''));
      });
      keep({ hold: made.id, token: made.token ?? '', showtime: id, title: event?.title ?? '', startsAt: showtime.starts_at, zone });
      void giveBack().catch(() => undefined);
      go(`/c/${made.id}`);
    } catch (error) {
      const wasGift = await tookGift(problemOf(error));
      busy = false;
      if (wasGift) return hold(best, areas);
      if (problemOf(error).code === 'queue-required') return go(`/q/${id}`);
      refusal = problemOf(error).reason === 'turn-used-up' ? { code: 'too-many-places', status: 422, max: most } : lacking(problemOf(error), best);
      if (refusal.status >= 400 && refusal.status < 500) unanswered = { body: '', key: '' };
      // That it sells again is seen without a click.
      if (sellsNothing(refusal)) void askWhetherItSells().then((waited) => { if (waited && refusal && sellsNothing(refusal)) refusal = undefined; });
      const gone = (refusal.seats ?? []).map((place) => house?.ids.indexOf(place.id) ?? -1).filter((i) => i >= 0);
      if (refusal.code !== 'seats-taken' || !gone.length) return;
      // Who took what was proposed gets others like them; the sum is shown before it is paid.
      const instead = isProposed() ? alikeMine() : undefined;
      proposed = '';
      lose(gone);
      if (instead) return hold(instead, lines.filter((line) => line.area !== undefined));
    }
  }

  /** Takes the neighbours that leave nobody alone. */
  function repair(): void {
    const suggested = refusal?.suggestion ?? [];
    if (!house || !suggested.length) return;
    const seats = suggested.map((place) => house?.ids.indexOf(place.id) ?? -1).filter((i) => i >= 0);
    const before = [...mine];
    const areas = lines.filter((line) => line.area !== undefined);
    lines = [...seats.flatMap((i) => (house && seatLine(house, i)) ?? []), ...areas];
    for (const i of [...before, ...seats]) map?.touch(i);
    version += 1;
    refusal = undefined;
    void hold();
  }

  /** Asks what the code opens, and shows it. The hold names the code anew. */
  async function tryVoucher(): Promise<void> {
    if (!house || !showtime || busy) return;
    [busy, refusal] = [true, undefined];
    try {
      const opens = await given(client.POST('/api/v1/showtimes/{showtime}/voucher', { params: { path: { showtime: id } }, body: { code: voucher.trim() } }));
      const kinds = (of: { price_tiers: Schemas['Showtime']['price_tiers'] }) => of.price_tiers.reduce((n, tier) => n + (tier.ticket_types?.length ?? 0), 0);
      const more = opens.places.length + opens.areas.length + kinds(opens) > kinds(showtime);
      house.offer(tiersOf({ ...showtime, ...opens }));
      const seats = new Set(opens.places.map((place) => house?.ids.indexOf(place) ?? -1));
      opened = { seats, areas: Object.fromEntries(opens.areas.map((area) => [area.area, area.quantity])), told: say(more ? 'voucher.opens' : 'voucher.good') };
      begin(house, await readSeats(id, building, 0));
      recount();
    } catch (error) {
      const problem = problemOf(error);
      if (!(await tookGift(problem))) refusal = problem;
    }
    busy = false;
  }
  /** A code that is refused may be a gift voucher's: that is kept for the checkout. */
  async function tookGift(problem: Problem): Promise<boolean> {
    const of = problem.code === 'voucher-invalid' && event?.organization;
    if (!of || !(await import('../paying/codes').then(({ keepIfGift }) => keepIfGift(of, voucher), () => false))) return false;
    [voucher, opened] = ['', { ...opened, told: say('voucher.gift') }];
    return true;
  }

  function toggleTier(tier: number): void {
    const next = new Set(tiersOn);
    if (!next.delete(tier)) next.add(tier);
    tiersOn = next.size === house?.tiers.length ? new Set() : next;
  }
</script>

{#snippet sign(path: string)}<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d={path} /></svg>{/snippet}

<Title text={event ? `${event.title}, ${showtime ? day(showtime.starts_at, zone) : ''}` : ''} />
{#if problem}
  <div class="wrap alone">
    <h1>{problem.status === 404 ? say('notfound.title') : say('problem.title')}</h1>
    <ProblemBox {problem} retry={load} />
    <p><a class="button" href="/">{say('back.programme')}</a></p>
  </div>
{:else if showtime && event && house}
  {@const other = yourTime(showtime.starts_at, zone)}
  <div class="page">
    <header class="paper">
      <a class="round" href="/e/{event.id}" aria-label={say('back.event')}>{@render sign('M19 12H5m6-7-7 7 7 7')}</a>
      <div><h1>{event.title}</h1>
        <p class="lead">{date(showtime.starts_at, zone, { weekday: 'long', day: 'numeric', month: 'long' })}, <Exact text={time(showtime.starts_at, zone)} />{#if venue}{' · '}{venue.name}{/if}{#if other}{' '}({say('your.time', { time: other })}){/if}</p>
        {#if turnEnds()}<p class="lead" data-turn><Filled text={say('queue.until')} time={time(new Date(now() + (turnEnds() ?? 0) - Date.now()).toISOString(), zone)} /></p>{/if}</div>
    </header>

    {#if house.count}<div class="finder"><Best bind:quantity {most} disabled={busy || !selling || version < 0 || !house.known} onfind={() => propose()} /></div>{/if}

    <section class="hall" class:listed aria-label={say('plan')}>
      {#if house.count}
        <div class="over">
          <div class="legend chips one-line" role="group" aria-label={say('legend')}>
            {#each house.tiers as tier, t (tier.id)}
              {@const price = tier.types[0]?.total ?? tier.from}
              <button type="button" class="chip" aria-pressed={tiersOn.has(t)} onclick={() => toggleTier(t)}><span class="swatch" data-tier={Math.min(t, 4)}></span>{#if price}<Exact text={money(price, true)} /><span class="vh">, {tier.name}</span>{:else}{tier.name}{/if}</button>
            {/each}
            {#if house.attributes.some((a) => a & WHEELCHAIR)}<button type="button" class="chip" aria-pressed={onlyWheelchair} onclick={() => (onlyWheelchair = !onlyWheelchair)}><span aria-hidden="true">♿︎</span>{say('only.wheelchair')}</button>{/if}
          </div>
          <div class="ways" role="group" aria-label={say('view')}>
            <button type="button" aria-pressed={!asList} onclick={() => (asList = false)}>{say('view.plan')}</button><button type="button" aria-pressed={asList} onclick={() => (asList = true)}>{say('view.list')}</button>
          </div>
        </div>
        <div class="plan" inert={asList}>
          <SeatMap bind:this={map} {house} {mine} {shows} {status} ontoggle={toggle} onsection={(to) => (section = to)} onarea={() => (asList = true)} onpause={() => (paused = !paused)} />
          {#if venue && mine.size}{#await import('../seats/Sight.svelte') then { default: Sight }}<Sight venue={venue.id} {house} {mine} />{/await}{/if}
        </div>
      {/if}
      {#if listed}
        <div class="listing">
          <Areas {house} {lines} {most} {version} {freeIn} onset={setArea} />
          {#if asList && List}<List bind:this={list} {house} {section} {mine} {shows} {version} ontoggle={toggle} onfocus={(seat) => map?.show(seat)} onsection={(to) => { section = to; map?.showSection(to); }} ontell={(text) => (said = text)} />{:else if listless}<ProblemBox problem={listless} retry={loadList} />{/if}
        </div>
      {/if}
    </section>

    <div class="chosen">
      <Basket {lines} zero={{ amount: 0, currency: house.tiers[0]?.types[0]?.total.currency ?? 'EUR' }} {busy} {selling} {said} empty={selling ? say(house.count ? 'cart.empty' : 'cart.none') : ''} seconds={showtime.hold_ttl_seconds ?? 300} bind:voucher opened={opened.told} onvoucher={tryVoucher} onremove={(line) => (line.seat === undefined ? (lines = lines.filter((l) => l.key !== line.key)) : toggle(line.seat))} ontype={setType} onhold={() => hold()}>
        <Notices {showtime} {selling} {soldOut} {busy} {most} {refusal} held={held?.hold} {heldFor} onrelease={letGo} {lost} instead={lost.length + mine.size} onsimilar={similar} onrepair={repair} />
      </Basket>
    </div>
  </div>
{:else}
  <div class="wrap skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  .alone { padding-block: var(--s6) var(--s7); }
  /* The plan has what the head and the bar leave; with very large text the page is longer than the window. */
  .page { display: grid; grid-template: 'top' auto 'hall' minmax(20rem, 1fr) 'cart' auto / minmax(0, 1fr); }
  header { grid-area: top; display: flex; align-items: center; gap: var(--s3); padding: var(--s2) var(--s4); }
  header > div { min-inline-size: 0; }
  h1 { font-size: var(--t-m); letter-spacing: -0.01em; }
  .lead { margin: 0; font-size: var(--t-xs); line-height: 1.35; }
  .hall { grid-area: hall; position: relative; min-block-size: 0; background: var(--hall); --under: 7.25rem; }
  .plan { position: absolute; inset: 0; }
  .plan :global(.map) { scroll-padding-block: 7.25rem 5rem; }
  .plan :global(.status) { inset-block: 4.9rem auto; inset-inline: auto var(--s4); max-inline-size: 50%; }
  .listed .plan { visibility: hidden; }
  .over { position: relative; z-index: 2; display: flex; flex-direction: column; align-items: start; gap: var(--s1); pointer-events: none; }
  .over > * { pointer-events: auto; }
  .legend { position: relative; max-inline-size: 100%; margin: 0; padding: var(--s3) var(--s4) var(--s1); }
  .legend .chip { white-space: nowrap; background: var(--card); box-shadow: 0 2px 10px rgb(30 10 20 / 0.16); }
  .legend .chip[aria-pressed='true'] { background: var(--ink); }
  .ways { display: flex; margin-inline: var(--s4); padding: 2px; border-radius: 99rem; background: var(--card); box-shadow: 0 2px 10px rgb(30 10 20 / 0.16); }
  .ways button { min-block-size: 2.5rem; padding-inline: var(--s4); border: 0; border-radius: 99rem; background: none; font-size: var(--t-s); font-weight: 550; cursor: pointer; }
  .ways button:focus-visible { border-radius: 99rem; }
  .ways button[aria-pressed='true'] { background: var(--ink); color: var(--ground); }
  .listed { display: flex; flex-direction: column; }
  .listing { flex: 1 1 0; min-block-size: 0; overflow: auto; padding: var(--s4); }
  /* A house without numbered seats. */
  .listing:first-child { display: grid; place-content: start center; grid-template-columns: minmax(0, 36rem); }
  .listing :global(.grid-scroll) { max-block-size: none; }
  .finder { grid-area: hall; place-self: end start; z-index: 2; margin: var(--s4); margin-inline-end: 4.5rem; padding: var(--s1); border-radius: var(--r-control); background: var(--card); box-shadow: var(--float); }
  /* Nothing lies on the list. */
  .page:has(.listed) { grid-template: 'top' auto 'finder' auto 'hall' minmax(20rem, 1fr) 'cart' auto / minmax(0, 1fr); }
  .page:has(.listed) .finder { grid-area: finder; place-self: stretch; margin: 0; border-radius: 0; box-shadow: none; }
  .chosen { grid-area: cart; position: sticky; inset-block-end: 0; z-index: 3; max-block-size: 75vh; overflow: auto; background: var(--card); box-shadow: var(--float); }
  @media (min-width: 62rem) {
    .page.page { grid-template: 'top top' auto 'hall finder' auto 'hall cart' minmax(0, 1fr) / minmax(0, 1fr) 26rem; block-size: 100vh; min-block-size: 40rem; }
    header { padding: var(--s3) var(--s5); }
    h1 { font-size: var(--t-l); }
    .lead { font-size: var(--t-s); }
    .over { flex-flow: row wrap; align-items: center; justify-content: space-between; padding-inline-end: var(--s4); }
    .ways { margin: var(--s3) 0 0 var(--s4); }
    .plan :global(.map) { scroll-padding-block: 4.5rem 0; }
    .hall { --under: 4.75rem; }
    .plan :global(.status) { inset-block: auto var(--s4); inset-inline: var(--s4) auto; }
    .listing { padding: var(--s4) var(--s5) var(--s5); }
    .page .finder { grid-area: finder; place-self: stretch; margin: 0; padding: var(--s5) var(--s6) 0; background: none; box-shadow: none; }
    .chosen { position: static; max-block-size: none; background: none; box-shadow: none; }
  }
  /* Text so large that nothing can lie on the plan and leave some of it. */
  @media (max-width: 18em) {
    .page { grid-template: 'top' auto 'finder' auto 'hall' minmax(24rem, 1fr) 'cart' auto / minmax(0, 1fr); }
    .finder { grid-area: finder; place-self: stretch; margin: 0; box-shadow: none; }
    .plan :global(.small-map) { display: none; }
    .plan :global(.status) { inset-block: auto var(--s4); inset-inline: var(--s4) auto; }
    .chosen { position: static; max-block-size: none; }
  }
</style>
