<!-- The house of a showtime as it is now: counts by price and state, places taken off sale and given back, and who has a seat. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import '$domain/seat-map/seats.css';
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { day, time } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { BLOCKED, FREE } from '$domain/seat-map/house';
  import SeatList from '$domain/seat-map/SeatList.svelte';
  import SeatMap from '$domain/seat-map/SeatMap.svelte';
  import { nameOf, type Owner, ownerOf } from '$admin/selling/orders/owners';
  import Blocks from './Blocks.svelte';
  import Briefing from '$admin/door/scanning/Briefing.svelte';
  import CalledOff from './CalledOff.svelte';
  import Calls from '$admin/door/calls/CallList.svelte';
  import { followPending } from '$admin/catalogue/showtime-changes/pending.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { seatsIn } from '$admin/shared/desk/places';
  import Head from '$admin/shared/navigation/Head.svelte';
  import ChangeBlocks from './SeatBlockChangeDialog.svelte';
  import Guests from './GuestTicketList.svelte';
  import Selecting from './SeatMultiSelect.svelte';
  import { type BlockChange, blockedAmong, toggled } from '$admin/catalogue/blocks/selection';
  import { word } from 'texts:admin-house';
  import { LiveHouse } from '$admin/shared/showtimes/live-house.svelte';
  import { shown } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import TierCounts from './TierCounts.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import SeatLegend from '$admin/shared/showtimes/SeatLegend.svelte';
  import { tell } from 'texts:admin';

  let { id }: { id: string } = $props();
  /** Seats of a block; the interface takes no more. */
  const BLOCK_MAX = 5_000;
  /** Chosen seats that are named; more are counted. */
  const NAMED_MAX = 24;

  // The page is made anew for each showtime.
  // svelte-ignore state_referenced_locally
  const live = new LiveHouse(id);
  const [one, house, problem, version] = $derived([live.of, live.house, live.problem, live.version]);
  let refused: Problem | undefined = $state.raw();
  let chosen: ReadonlySet<number> = $state.raw(new Set());
  let reason = $state('');
  let busy = $state(false);
  let done = $state('');
  let said = $state('');
  /** Who has the chosen seats, with the state that they had when it was asked. */
  let owners: ReadonlyMap<number, { state: number | undefined; owner?: Owner }> = $state.raw(new Map());
  /** The hold that is to be ended, once staff have said so. */
  let ending: Schemas['Hold'] | undefined = $state.raw();
  let blocks: Schemas['Block'][] = $state.raw([]);
  const shows = () => true;
  const reload = () => shown(id).then((now) => (live.of = now), (error) => (refused = problemOf(error)));
  followPending(reload);

  const free = $derived(version >= 0 ? [...chosen].filter((i) => house?.states[i] === FREE) : []);
  /** Standing places to block, by area. */
  let standing: Record<string, number> = $state({});
  const areas = $derived((house?.areas ?? []).flatMap(({ id: area }) => (standing[area] ? [{ area, quantity: standing[area] as number }] : [])));
  const asked = $derived(free.length + areas.reduce((n, of) => n + of.quantity, 0));
  const taken = $derived(version >= 0 ? [...chosen].filter((i) => house?.states[i] !== FREE) : []);

  const ranges = $derived(seatsIn(free.toSorted((a, b) => a - b).map((i) => house?.labels[i] ?? '')));
  const ids = $derived([...chosen].map((i) => house?.ids[i] ?? ''));
  const releasable = $derived(blockedAmong(blocks, ids));
  let change: BlockChange | undefined = $state.raw();
  /** A new release time changes no seat, so the live house does not report it. */
  let blockChanges = $state(0);
  const isOff = $derived(one?.showtime.state === 'cancelled' || one?.showtime.state === 'postponed');

  const select = (seats: number[]) => choose(toggled(chosen, seats, BLOCK_MAX));
  const toggle = (seat: number) => select([seat]);
  function choose(next: ReadonlySet<number>): void {
    const before = chosen;
    chosen = next;
    for (const seat of new Set([...before, ...next])) live.map?.touch(seat);
    done = '';
    refused = undefined;
    said = tell('house.chosen', { n: next.size });
  }
  async function learn(seat: number): Promise<void> {
    const state = house?.states[seat];
    if (state === BLOCKED || owners.get(seat)?.state === state) return;
    owners = new Map(owners).set(seat, { state });
    try {
      const owner = await ownerOf(id, house?.ids[seat] ?? '', state);
      owners = new Map(owners).set(seat, { state, owner });
    } catch (error) {
      refused = problemOf(error);
    }
  }
  /** Only of seats that are chosen: whoever chooses one again is told who has it by then. */
  function learnAll(): void {
    owners = new Map([...owners].filter(([seat]) => taken.includes(seat)));
    for (const seat of taken.slice(0, NAMED_MAX)) void learn(seat);
  }
  $effect(() => {
    void taken;
    untrack(learnAll);
  });

  async function end(): Promise<void> {
    if (!ending) return;
    busy = true;
    try {
      const now = await given(client.DELETE('/api/v1/holds/{hold}', { params: { path: { hold: ending.id } } }));
      if (now.state === 'released') done = tell('house.released');
    } catch (error) {
      refused = problemOf(error);
    }
    // An order may have taken it over meanwhile.
    owners = new Map();
    learnAll();
    busy = false;
    ending = undefined;
  }

  function block(event: Event): void {
    event.preventDefault();
    const why = reason.trim() || (asked ? '' : (releasable[0]?.reason ?? ''));
    // The server wants to know how many standing places are to be blocked for this reason in all.
    const had = blocks.flatMap((one) => (one.reason === why ? (one.areas ?? []) : []));
    const totals = areas.map(({ area, quantity }) => ({ area, quantity: had.reduce((n, of) => n + (of.area === area ? of.quantity : 0), quantity) }));
    if (ids.length || totals.length) change = { parts: [{ places: ids, areas: totals, reason: why }], release: false };
  }
  function changed(text: string): void {
    choose(new Set());
    blockChanges += 1;
    [change, done, reason, standing] = [undefined, text, '', {}];
  }
  const told = (seat: number): string => {
    const place = house?.ids[seat] ?? '';
    if (house?.states[seat] === BLOCKED) {
      const by = blocks.find((one) => one.places.some((p) => p.id === place));
      return by ? tell('house.who.block', { reason: by.reason || tell('house.no.reason') }) : say('seat.blocked');
    }
    return owners.get(seat)?.owner ? tell('house.who.unknown') : '…';
  };
</script>

{#if problem}
  <Head title={tell('house')} />
  <Refusal {problem} retry={() => location.reload()} />
{:else if one && house}
  <Head title={one.event.title} window="{tell('house')}: {one.event.title}">
    {#snippet sub()}{day(one.showtime.starts_at, one.zone)}, <Exact text={time(one.showtime.starts_at, one.zone)} />{/snippet}
    {#if one.showtime.waitlist.waiting}<a class="button" href="/admin/waitlist/{id}">{tell('waitlist.see', { n: one.showtime.waitlist.waiting })}</a>{/if}
    {#if may('manage')}<a class="button" href="/admin/queue/{id}">{tell('queue')}</a>{/if}
    {#if one.showtime.venue && may('manage')}<a class="button" href="/admin/venue/{one.showtime.venue}">{tell('house.notes')}</a>{/if}
    {#if may('manage')}<a class="button" href="/admin/audience/{id}">{tell('audience.see')}</a>{/if}
    {#if may('sell')}<a class="button" href="/admin/attendees/{id}">{tell('attendees')}</a>{/if}
    {#if may('door')}<a class="button" href="/admin/door/{id}">{tell('today.door')}</a>{/if}
    {#if !isOff}<a class="button" href="/admin/front-of-house/{id}">{tell('front_of_house')}</a>{/if}
    {#if may('sell') && !isOff}<a class="button main" href="/admin/sale/{id}">{tell('today.sell')}</a>{/if}
  </Head>
  {#snippet choice()}{#await import('$admin/catalogue/showtime-changes/CustomerChoicePanel.svelte') then { default: OfferChoice }}<OfferChoice showtime={one.showtime} ondone={reload} />{/await}{/snippet}
  {#if one.showtime.state === 'postponed' || (one.showtime.choice && one.showtime.state !== 'cancelled')}<div class="note warn"><h2>{tell('state.postponed')}</h2>{@render choice()}</div>{/if}
  {#if one.showtime.state === 'cancelled'}{#if may('finance')}<CalledOff showtime={id} hasChoice={!!one.showtime.choice} {choice} />{:else}<div class="note bad"><p>{tell('state.cancelled')}</p>{@render choice()}</div>{/if}{/if}
  {#if one.showtime.state === 'cancelled' && may('manage')}{#await import('$admin/catalogue/showtime-changes/ShowtimeReinstateButton.svelte') then { default: Reinstate }}<Reinstate showtime={one.showtime} ondone={reload} />{/await}{/if}
  {#if may('sell')}{#key `${one.showtime.state} ${one.showtime.starts_at}`}<Calls shown={one} />{/key}{/if}
  <div class="seating">
    <div>
      {#if house.count}
        <Selecting {house} {live} onselect={select}>
          <SeatMap bind:this={live.map} {house} mine={chosen} {shows} status={live.status} any ontoggle={toggle} onsection={(to) => (live.section = to)} />
        </Selecting>
        <SeatLegend />
        <SeatList {house} section={live.section} mine={chosen} {shows} {version} any ontoggle={toggle} onfocus={(seat) => live.map?.show(seat)} onsection={(to) => { live.section = to; live.map?.showSection(to); }} ontell={(text) => (said = text)} />
      {/if}
    </div>
    <aside class="slip" aria-label={tell('house.now')}>
      <TierCounts showtime={id} {version} />
      {#if may('sell')}<Briefing showtime={id} editable />{/if}
      <h2 class="rule">{chosen.size ? tell('house.chosen', { n: chosen.size }) : tell('house')}</h2>
      {#if done}<div class="note good" role="status"><p>{done}</p></div>{/if}
      {#if refused}<Refusal problem={refused} />{/if}
      {#if !chosen.size && house.count}<p class="dim">{tell(may('block') ? 'house.choose' : 'house.choose.who')}</p>{/if}
      {#if may('block') && (chosen.size || house.areas.length)}
        <form class="stack" onsubmit={block}>
          {#if free.length}<p class="num" translate="no">{ranges.slice(0, NAMED_MAX).join(' · ')}{ranges.length > NAMED_MAX ? ' …' : ''}</p>{/if}
          <!-- Until the first count, nothing would seem to be free, and the form would refuse every number. -->
          {#each version ? house.areas : [] as area (area.id)}
            {@const left = version >= 0 ? (house.areaFree[area.index] ?? 0) : 0}
            <label class="field"><span>{area.name}</span><input class="few" type="number" min="0" max={left} step="1" bind:value={standing[area.id]} /><span class="hint">{tell('sale.free', { n: left })}</span></label>
          {/each}
          {#if asked || chosen.size}
            <label class="field"><span>{tell('house.reason')}</span><input maxlength="200" list="block-reasons" placeholder={asked ? undefined : releasable[0]?.reason} bind:value={reason} /><span class="hint">{tell('house.reason.hint')}</span></label>
            <datalist id="block-reasons">{#each new Set([word('blocking.usual'), ...blocks.map((one) => one.reason)]) as value (value)}<option {value}></option>{/each}</datalist>
            {#if asked || may('manage')}<button class="button" class:main={asked} disabled={busy}>{asked ? tell('house.block', { n: asked }) : word('blocking.elsewhere')}</button>{/if}
            {#if releasable.length}<button class="button" type="button" onclick={() => (change = { parts: releasable, release: true })}>{word('blocking.release', { n: releasable.flatMap((part) => part.places).length })}</button>{/if}
          {/if}
        </form>
      {/if}
      {#if chosen.size}
        {#if taken.length}
          <h3 class="who">{tell('house.who')}</h3>
          <ul class="plain">
            {#each taken.slice(0, NAMED_MAX) as seat (seat)}
              {@const { order, hold } = owners.get(seat)?.owner ?? {}}
              <li><strong><Exact text={house.labels[seat] ?? ''} /></strong><br />
                {#if order}<a href="/admin/order/{order.id}">{nameOf(order)}</a>
                {:else if hold}<span class="row between dim"><Filled text={tell('house.who.hold')} time={time(hold.expires_at, one.zone)} />{#if may('sell')}<button class="button small" type="button" onclick={() => (ending = hold)}>{tell('house.hold.end')}</button>{/if}</span>
                {:else}<span class="dim">{told(seat)}</span>{/if}</li>
            {/each}
          </ul>
        {/if}
        <button class="button quiet small" type="button" onclick={() => choose(new Set())}>{tell('house.clear')}</button>
      {/if}
      <Blocks showtime={id} zone={one.zone} version={version + blockChanges} areas={house.areas} bind:blocks onrun={(part) => (change = { parts: [part], release: true })} ontime={(part) => (change = { parts: [part], release: false, isAboutTime: true })} onreleased={() => (done = tell('house.released'))} />
      {#if may('door')}<Guests shown={one} />{/if}
    </aside>
  </div>
  <p class="vh" role="status" aria-live="polite">{said}</p>
  {#if change}<ChangeBlocks current={one.showtime} {change} {blocks} areas={house.areas} ondone={changed} onno={() => (change = undefined)} />{/if}
  {#if ending}
    <Confirm title={tell('house.hold.title')} does={tell('house.hold.end')} {busy} onyes={end} onno={() => (ending = undefined)}>
      <p>{tell('house.hold.more', { places: [...ending.places, ...(ending.areas ?? [])].map((place) => place.label).join(' · ') })}</p>
    </Confirm>
  {/if}
{:else}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  .between { justify-content: space-between; margin-block: var(--s2) var(--s4); max-inline-size: none; }
  .rule { margin-block-start: var(--s5); }
  .few { inline-size: 8em; }
  .who { margin-block: var(--s4) var(--s1); }
  li { padding-block: var(--s2); border-block-end: 1px solid var(--hair); }
</style>
