<!-- The same house as a list: a section, then its rows and seats as a grid that keys move through. Not a lesser way. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { money } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import { AISLE, COMPANION, FREE, HELD, type House, type Money, NO_TIER, RESTRICTED, type Row, type Shows, SOLD, WHEELCHAIR } from './house';
  import './seat-list.css';
  import SeatMark from './SeatFeatureIcon.svelte';
  import { suggested } from './tiers';
  import { tell } from 'texts:seat-list';

  /** With `isPlanOnly`, nothing is said of what is available. With `follows`, the page scrolls to chosen seats. */
  type Props = { house: House; section: number; mine: ReadonlySet<number>; shows: Shows; version: number; ontoggle: (seat: number) => void; onfocus: (seat: number) => void; onsection: (section: number) => void; onpick?: (section: number, part: number) => void; ontell: (text: string) => void; any?: boolean; follows?: boolean; isPlanOnly?: boolean };
  let { house, section, mine, shows, version, ontoggle, onfocus, onsection, onpick, ontell, any = false, follows = false, isPlanOnly = false }: Props = $props();
  /** Rows that Page Up and Page Down pass. */
  const PAGE = 5;
  /** Seats that are in the page at once, about: each is looked at anew whenever one is sold. Larger sections are listed in parts. */
  const SEATS_MAX = 500;
  /** Neighbours farther apart than so many seats have an aisle between them. */
  const AISLE_FROM = 1.6;
  /** Bits of what is `now` of a seat: the filter leaves it out; it can be had; it is chosen. */
  const [FADED, CAN, MINE] = [16, 2, 1];

  const MARKS = [[WHEELCHAIR, 'seat.wheelchair'], [COMPANION, 'seat.companion'], [RESTRICTED, 'seat.restricted']] as const;
  const MARKED = WHEELCHAIR | COMPANION | RESTRICTED;

  let grid: HTMLElement | undefined = $state();
  let onlyFree = $state(false);
  let current = $state(-1);
  /** The seat that is named below the grid. It waits for the whole click, because the line may move the grid. */
  let named = $state(-1);

  const numbered = $derived(house.sections.filter((s) => s.seats.length));
  const of = $derived(house.sections[section]?.seats.length ? house.sections[section] : numbered[0]);
  const matchesFilter = (i: number) => shows(house.tier[i] as number, house.attributes[i] as number);
  /** `version` is what says that plain arrays have changed. */
  const isFree = (i: number) => version >= 0 && house.isFree(i) && matchesFilter(i);
  type Section = House['sections'][number];
  /** The rows of a section, part by part. */
  const partsOf = (s: Section): Row[][] => {
    const rows = Math.ceil(s.rows.length / Math.max(1, Math.ceil(s.seats.length / SEATS_MAX)));
    return s.rows.length ? Array.from({ length: Math.ceil(s.rows.length / rows) }, (_, n) => s.rows.slice(n * rows, (n + 1) * rows)) : [[]];
  };
  let chosen = $state.raw({ section: -1, part: 0 });
  const part = $derived(chosen.section === of?.index ? chosen.part : 0);
  const listed: Row[] = $derived(of ? (partsOf(of)[part] ?? []) : []);
  const rows: Row[] = $derived.by(() => {
    void version;
    // The few rows with wheelchair spaces are often the last ones, far below what a phone shows.
    const all = listed.filter((row) => row.seats.some((i) => mine.has(i) || matchesFilter(i)));
    return onlyFree ? all.map((row) => ({ ...row, seats: row.seats.filter((i) => isFree(i) || mine.has(i)) })).filter((row) => row.seats.length) : all;
  });
  const columns = $derived(Math.max(0, ...rows.map((row) => row.seats.length)));

  /** How many seats of these rows are free, and the lowest price of one. Props are read once: a house may have 100,000 seats. */
  function freeIn(rows: Row[]): { free: number; from: Money | undefined } {
    const [all, wanted] = [house, shows];
    const found = new Set<number>();
    let free = 0;
    for (const row of rows) {
      for (const i of row.seats) {
        const tier = all.tier[i] as number;
        if (!all.isFree(i) || !wanted(tier, all.attributes[i] as number, true)) continue;
        free += 1;
        found.add(tier);
      }
    }
    return { free, from: [...found].flatMap((tier) => suggested(all.tiers[tier])?.total ?? []).sort((a, b) => a.amount - b.amount)[0] };
  }
  const parts = $derived(numbered.flatMap((s) => partsOf(s).map((rows, part, { length }) => ({ section: s.index, part, rows, name: length > 1 ? `${s.name} ${rows[0]?.label}–${rows.at(-1)?.label}` : s.name }))));
  function free({ rows, name }: { rows: Row[]; name: string }): string {
    void version;
    if (isPlanOnly) return name;
    const { free, from } = freeIn(rows);
    if (free && from) return `${name}: ${say('free.n', { n: free })}, ${say('price.from', { price: money(from) })}`;
    // What is only not of the prices that are shown is not sold out.
    const soldOut = house.known && !rows.some((row) => row.seats.some((i) => house.isFree(i)));
    return soldOut ? `${name}: ${say('state.soldout')}` : name;
  }
  /** Opens the first part that has some of what is shown, unless the open one has; answers its section. */
  export function seek(): number {
    const to = freeIn(listed).free ? undefined : parts.find((one) => freeIn(one.rows).free);
    if (to) chosen = to;
    return to?.section ?? section;
  }
  export function open(to: number, part: number): void {
    chosen = { section: to, part };
    onsection(to);
  }
  function choose(value: string): void {
    const [section, part] = value.split(' ').map(Number) as [number, number];
    open(section, part);
    onpick?.(section, part);
  }

  const cellOf = (seat: number) => grid?.querySelector<HTMLElement>(`[data-seat="${seat}"]`);
  async function reveal(seat: number): Promise<void> {
    const holdsSeat = (rows: Row[]) => rows.some((row) => row.seats.includes(seat));
    const to = holdsSeat(listed) ? undefined : parts.find((one) => holdsSeat(one.rows));
    if (to) open(to.section, to.part);
    current = named = seat;
    await tick();
    if (follows) cellOf(seat)?.scrollIntoView({ block: 'center', inline: 'center' });
  }
  // The list goes to seats that were chosen elsewhere: before it opened, on the map, or as the best ones.
  let known: ReadonlySet<number> = new Set();
  $effect(() => {
    const added = [...mine].filter((seat) => !known.has(seat));
    known = new Set(mine);
    untrack(() => {
      if (added[0] !== undefined && !added.includes(current)) void reveal(added[0]);
    });
  });

  /** What may change of a seat, as one number: a cell is made anew only when its own is another. */
  const now = (i: number): number => {
    void version;
    const price = suggested(house.tiers[house.tier[i] as number])?.total.amount ?? 0;
    const free = house.isFree(i) ? CAN + (matchesFilter(i) ? 0 : FADED) : 0;
    return price * 32 + (house.states[i] as number) * 4 + free + (mine.has(i) ? MINE : 0);
  };
  const kind = (i: number, now: number): string => {
    const state = (now >> 2) & 3;
    if (now & MINE) return 'mine';
    if (now & FADED) return 'faded';
    if (state === HELD || state === SOLD) return 'taken';
    return state === FREE && house.tier[i] !== NO_TIER ? String(Math.min(house.tier[i] as number, 4)) : 'never';
  };
  const name = (i: number, now: number): string => {
    const attributes = house.attributes[i] as number;
    const type = suggested(house.tiers[house.tier[i] as number]);
    const state = now & MINE ? 'seat.mine' : (['seat.free', 'seat.held', 'seat.sold', 'seat.blocked'] as const)[(now >> 2) & 3];
    const notes = [...MARKS, [AISLE, 'seat.aisle']] as const;
    return [say('seat.name', { row: house.rowOf[i] ?? '', seat: house.numbers[i] ?? '' }), type && money(type.total), type?.usual && `${say('price.usual')} ${money(type.usual.total)}`, isPlanOnly ? '' : say(state ?? 'seat.blocked'), ...notes.filter(([bit]) => attributes & bit).map(([, key]) => say(key))].filter(Boolean).join(', ');
  };
  /** Told by the page when a seat changed: the one in focus is always spoken of. */
  export function changed(seat: number): void {
    if (seat === current && grid?.contains(document.activeElement)) ontell(name(seat, now(seat)));
  }
  /** Whether somebody is in the list. */
  export const inUse = (): boolean => grid?.contains(document.activeElement) ?? false;

  const first = $derived(rows.flatMap((row) => row.seats).find((i) => isFree(i)) ?? rows[0]?.seats[0] ?? -1);
  const stop = $derived(rows.some((row) => row.seats.includes(current)) ? current : first);
  const marks = $derived(MARKS.filter(([bit]) => listed.some((row) => row.seats.some((i) => (house.attributes[i] as number) & bit))));

  async function move(row: number, column: number): Promise<void> {
    const to = rows[Math.max(0, Math.min(rows.length - 1, row))];
    const seat = to?.seats[Math.max(0, Math.min(to.seats.length - 1, column))];
    if (seat !== undefined) await focus(seat);
  }
  async function focus(seat: number): Promise<void> {
    current = named = seat;
    await tick();
    cellOf(seat)?.focus();
    uncover(seat);
    onfocus(seat);
  }
  let caption: HTMLElement | undefined = $state();
  /** The line that names a seat stays in view, and must not cover that seat. */
  function uncover(seat: number): void {
    const cell = cellOf(seat);
    if (cell && caption && cell.getBoundingClientRect().bottom > caption.getBoundingClientRect().top) cell.scrollIntoView({ block: 'center' });
  }

  function key(event: KeyboardEvent): void {
    const r = rows.findIndex((row) => row.seats.includes(stop));
    const c = rows[r]?.seats.indexOf(stop) ?? 0;
    const end = Number.MAX_SAFE_INTEGER;
    const rtl = getComputedStyle(grid as HTMLElement).direction === 'rtl' ? -1 : 1;
    const keys: Record<string, () => void> = {
      ArrowRight: () => void move(r, c + rtl),
      ArrowLeft: () => void move(r, c - rtl),
      ArrowDown: () => void move(r + 1, c),
      ArrowUp: () => void move(r - 1, c),
      PageDown: () => void move(r + PAGE, c),
      PageUp: () => void move(r - PAGE, c),
      Home: () => void (event.ctrlKey ? move(0, 0) : move(r, 0)),
      End: () => void (event.ctrlKey ? move(end, end) : move(r, end)),
      ' ': () => toggle(stop),
      Enter: () => toggle(stop),
      f: () => nextFree(),
      F: () => nextFree(),
      Escape: () => document.getElementById('section')?.focus(),
    };
    const act = keys[event.key];
    if (!act || event.metaKey || event.altKey || (event.ctrlKey && !['Home', 'End'].includes(event.key))) return;
    event.preventDefault();
    act();
  }
  function nextFree(): void {
    const all = rows.flatMap((row) => row.seats);
    const at = all.indexOf(stop);
    const next = [...all.slice(at + 1), ...all.slice(0, at + 1)].find((i) => isFree(i) && !mine.has(i));
    if (next === undefined) ontell(tell('list.none'));
    else void focus(next);
  }
  function toggle(seat: number): void {
    if (seat < 0) return;
    named = seat;
    void tick().then(() => uncover(seat));
    if (!any && !mine.has(seat) && !house.isFree(seat)) return ontell(name(seat, now(seat)));
    ontoggle(seat);
    ontell(name(seat, now(seat)));
  }
  const gap = (row: Row, k: number): boolean => {
    const [a, b] = [row.seats[k], row.seats[k + 1]];
    return a !== undefined && b !== undefined && Math.hypot((house.x[b] as number) - (house.x[a] as number), (house.y[b] as number) - (house.y[a] as number)) > house.pitch * AISLE_FROM;
  };
</script>

<section class="list" aria-labelledby="list-title">
  <h2 id="list-title">{tell('list.title')}</h2>
  <div class="row">
    <label class="field"><span>{say('section')}</span>
      <select id="section" value="{of?.index ?? 0} {part}" onchange={(e) => choose(e.currentTarget.value)}>
        {#each parts as one (`${one.section} ${one.part}`)}<option value="{one.section} {one.part}">{free(one)}</option>{/each}
      </select>
    </label>
    {#if !isPlanOnly}<label class="check"><input type="checkbox" bind:checked={onlyFree} /> {tell('list.onlyfree')}</label>{/if}
  </div>
  <p class="small dim" id="list-hint">{tell('list.hint')}</p>
  {#if !rows.length}<p>{tell('list.nomatch')}</p>{/if}
  {#if rows.length && marks.length}
    <div class="seat-key small dim" aria-hidden="true">
      {#each marks as [bit, key] (bit)}<span><SeatMark attributes={bit} /> {say(key)}</span>{/each}
    </div>
  {/if}
  <div class="grid-scroll" hidden={!rows.length}>
    <!-- svelte-ignore a11y_interactive_supports_focus: its cells have the focus in turn -->
    <div class="seatgrid" role="grid" translate="no" bind:this={grid} aria-labelledby="list-title" aria-describedby="list-hint" aria-multiselectable="true" aria-rowcount={rows.length} aria-colcount={columns + 1} onkeydown={key}>
        {#each rows as row, r (row.seats[0])}
          <div role="row" aria-rowindex={r + 1}>
            <span role="rowheader">{row.label}</span>
            {#each row.seats as i, k (i)}
              {@const is = now(i)}
              <!-- svelte-ignore a11y_click_events_have_key_events: the grid has the keys -->
              <span role="gridcell" data-seat={i} data-kind={kind(i, is)} tabindex={i === stop ? 0 : -1} aria-label={name(i, is)} aria-selected={(is & MINE) !== 0} aria-disabled={any || is & (MINE + CAN) ? undefined : 'true'} onclick={() => { current = i; toggle(i); onfocus(i); }} onfocus={() => (current = i)}>{#if (house.attributes[i] as number) & MARKED}<SeatMark attributes={house.attributes[i] as number} />{/if}{house.numbers[i]}</span>{#if gap(row, k)}<span class="gap" role="presentation"></span>{/if}
            {/each}
          </div>
        {/each}
    </div>
  </div>
  {#if rows.some((row) => row.seats.includes(named))}<p class="seat-told" bind:this={caption} translate="no" aria-hidden="true">{name(named, now(named))}</p>{/if}
</section>
