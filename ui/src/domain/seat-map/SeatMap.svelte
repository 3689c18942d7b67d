<!-- The map: a canvas for pointers, with one button that zooms in or leads back to the whole plan. It is hidden from readers of the page, who have the
     list beside it, which does the same. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import type { Status } from '$domain/live-seats/feed';
  import { Camera } from './camera';
  import { SeatCanvas } from './canvas';
  import { GridIndex } from './grid-index';
  import { type Area, type House, RESTRICTED, WHEELCHAIR } from './house';
  import { boxOf } from './highlights';
  import { approach, areaAt, areaLabel, paletteOf, sectionLabel } from './surface';
  import { seatNamed } from '$domain/showtimes/rows';
  import Exact from '$lib/components/Exact.svelte';
  import Usual from '$lib/components/UsualPrice.svelte';

  /** Pixels of the small map's longer side. */
  const SMALL = 48;
  /** Pixels from the corner that the button takes on the whole plan, and when it shows the small map. */
  const [BUTTON, BUTTON_ZOOMED] = [56, 84];
  /** Half of what is told of a seat, in pixels: so far from the edges it is shown. */
  const TIP_HALF = 100;
  /** Above a seat there is room to tell of it from so many pixels on. */
  const TIP_ROOM = 130;

  /** With `isPlanOnly`, nothing is said of what is available. */
  type Props = { house: House; mine: ReadonlySet<number>; shows: (tier: number, attributes: number) => boolean; status?: Status; ontoggle: (seat: number) => void; onsection: (section: number) => void; onarea?: (area: number) => void; any?: boolean; chosenLabel?: string; chosenIn?: (area: number) => number; isThumbnail?: boolean; isPlanOnly?: boolean };
  let { house, mine, shows, status, ontoggle, onsection, onarea, any = false, chosenLabel = '', chosenIn = () => 0, isThumbnail = false, isPlanOnly = false }: Props = $props();

  let box: HTMLElement | undefined = $state();
  let element: HTMLCanvasElement | undefined = $state();
  let tip: { left: number; top: number; seat: number } | undefined = $state();
  let small: HTMLCanvasElement | undefined = $state();
  let part: [number, number, number, number] | undefined = $state.raw();
  let canvas: SeatCanvas | undefined;
  let outlines: SeatCanvas | undefined;
  let camera: Camera | undefined;
  let focused = -1;
  let queued = false;
  let moving = false;

  const palette = () => paletteOf(box as HTMLElement);

  function paint(): void {
    if (queued) return;
    queued = true;
    requestAnimationFrame(() => {
      queued = false;
      if (!camera || !box?.clientWidth) return;
      canvas?.draw(camera.view, moving);
      part = camera.part();
    });
  }

  // The small map: where one is in the house, once it is zoomed in.
  const [left, top, right, bottom] = $derived(house.bounds);
  const shrunk = $derived(SMALL / Math.max(right - left, bottom - top));
  $effect(() => {
    if (!small) return;
    outlines = new SeatCanvas(small, house, index as GridIndex, palette(), { mine: new Set(), focused: -1, outlines: true, shows: (t, a) => shows(t, a), sectionLabel: () => [], areaLabel: () => [], stage: () => '' });
    outlines.resize((right - left) * shrunk, (bottom - top) * shrunk, devicePixelRatio);
    drawSmall();
    return () => (outlines = undefined);
  });
  const drawSmall = () => outlines?.draw({ scale: shrunk, x: -left * shrunk, y: -top * shrunk }, false);

  function tap(x: number, y: number): void {
    if (!camera || !canvas) return;
    const area = onarea && areaAt(house, x, y);
    if (area) return onarea(area.index);
    if (!camera.means()) {
      const section = approach(house, camera, x, y);
      if (section) onsection(section.index);
      return;
    }
    const seat = index?.nearest(x, y, house.pitch * 0.75) ?? -1;
    // Fingers do not hover: a tap tells of the seat too, also of one that is not to be had.
    tell(seat);
    if (seat >= 0 && (any || mine.has(seat) || house.isFree(seat))) ontoggle(seat);
  }
  /** The view that the tip is placed in: in another one its seat is elsewhere. */
  let toldAt: unknown;
  function tell(seat: number): void {
    const { scale, x, y } = (toldAt = (camera as Camera).view);
    const room = (box?.clientWidth ?? 0) - TIP_HALF;
    tip = seat < 0 ? undefined : { left: Math.max(TIP_HALF, Math.min(room, (house.x[seat] as number) * scale + x)), top: (house.y[seat] as number) * scale + y, seat };
  }

  /** Whether the button would cover seats of the whole plan. Then the plan starts below it. */
  function isCornerTaken(width: number, height: number): boolean {
    const scale = Math.min(width / (right - left), height / (bottom - top));
    const [x, y] = [(left + right) / 2 + (width / 2 - BUTTON) / scale, (top + bottom) / 2 - (height / 2 - BUTTON) / scale];
    return house.x.some((at, i) => at > x && (house.y[i] as number) < y);
  }
  function zoom(): void {
    if (!camera) return;
    if (part) return camera.fit();
    const [seat = -1] = mine;
    const [x, y] = [house.x[seat] ?? house.focal[0], house.y[seat] ?? house.focal[1]];
    if (camera.means()) camera.lookAt(x, y, camera.view.scale * 1.6);
    else approach(house, camera, x, y);
  }

  let index: GridIndex | undefined;
  $effect(() => {
    if (!element || !box) return;
    index = new GridIndex(house.x, house.y, house.bounds, house.pitch * 2);
    canvas = new SeatCanvas(element, house, index, palette(), { get mine() { return mine; }, get focused() { return focused; }, shows: (t, a) => shows(t, a), sectionLabel: (section) => (isThumbnail ? [] : sectionLabel(house, section)), areaLabel: (area) => areaLabel(house, area), stage: () => say('stage'), chosenLabel: () => chosenLabel, chosenIn: (area) => chosenIn(area) });
    camera = new Camera(element, house.bounds, house.seat, {
      onView: (view, runs) => {
        moving = runs;
        if (view !== toldAt) tip = undefined;
        paint();
      },
      onTap: tap,
      onHover: (at) => {
        tell(at && camera?.means() ? (index?.nearest(at.x, at.y, house.pitch * 0.6) ?? -1) : -1);
      },
    });
    camera.right = BUTTON_ZOOMED;
    const size = () => {
      const [width, height] = [box?.clientWidth, box?.clientHeight];
      if (!width || !height) return;
      canvas?.resize(width, height, devicePixelRatio);
      camera?.resize(width, height, !isThumbnail && isCornerTaken(width, height) ? BUTTON : 0, 0);
      paint();
    };
    const watch = new ResizeObserver(size);
    watch.observe(box);
    const lights = () => {
      canvas?.redraw(palette());
      outlines?.redraw(palette());
      drawSmall();
      paint();
    };
    const dark = matchMedia('(prefers-color-scheme: dark)');
    dark.addEventListener('change', lights);
    const themes = new MutationObserver(lights);
    themes.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] });
    size();
    // The names of sections are in the typeface of titles, which may come later, or never.
    const titles = '700 16px Bricolage';
    if (document.fonts && !document.fonts.check(titles)) {
      document.fonts.load(titles).then(() => {
        canvas?.redraw();
        paint();
      }, () => undefined);
    }
    return () => {
      watch.disconnect();
      themes.disconnect();
      dark.removeEventListener('change', lights);
    };
  });

  // The filter has changed.
  $effect(() => {
    void shows;
    canvas?.redraw();
    paint();
  });

  /** Whether somebody is moving it: what can wait does, so that it follows the finger. */
  export const inHand = (): boolean => moving;
  /** How the plan's coordinates map to the pixels of the canvas. */
  export const view = () => camera?.view;
  /** A seat has changed. */
  export function touch(seat: number): void {
    canvas?.touch(seat);
    paint();
  }
  /** Counts have changed. */
  export function recounted(): void {
    canvas?.refresh();
    outlines?.refresh();
    drawSmall();
    paint();
  }
  /** Shows a seat with a ring around it: where the list is. */
  export function show(seat: number): void {
    focused = seat;
    camera?.reveal(house.x[seat] as number, house.y[seat] as number);
    canvas?.refresh();
    paint();
  }
  /** Has a seat in sight. */
  export const reveal = (seat: number): void => camera?.reveal(house.x[seat] as number, house.y[seat] as number, false);
  /** Moves to these seats and standing areas; without any, shows the whole plan. */
  export function frame(seats: number[], areas: Area[] = []): void {
    const points = [...seats.map((i): [number, number] => [house.x[i] as number, house.y[i] as number]), ...areas.flatMap(({ shape }) => shape?.points ?? [])];
    if (points.length) camera?.frame(boxOf(points));
    else camera?.fit();
  }
  /** Shows a section. */
  export function showSection(section: number): void {
    const of = house.sections[section];
    if (of && of.seats.length) camera?.lookAt(of.center[0], of.center[1], camera.near());
  }

  const told = (seat: number) => {
    const tier = house.tiers[house.tier[seat] as number];
    const state = mine.has(seat) ? 'seat.mine' : (['seat.free', 'seat.held', 'seat.sold', 'seat.blocked'] as const)[house.states[seat] as number];
    return { tier, state: say(state ?? 'seat.blocked') };
  };
</script>

<div class="map" bind:this={box}>
  <canvas bind:this={element} aria-hidden="true" data-map></canvas>
  <button class="zoom" type="button" aria-label={part ? undefined : say('zoom.in')} onclick={zoom}>
    {#if part}
      <span class="small-map" aria-hidden="true">
        <canvas bind:this={small} style:width="{(right - left) * shrunk}px" style:height="{(bottom - top) * shrunk}px"></canvas><i style:transform="translate({part[0] * (right - left) * shrunk}px, {part[1] * (bottom - top) * shrunk}px)" style:width="{part[2] * 100}%" style:height="{part[3] * 100}%"></i>
      </span>{say('zoom.fit')}
    {:else}<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M4 11a7 7 0 1 0 14 0a7 7 0 1 0-14 0m16 9-4-4M11 8v6m-3-3h6" /></svg>{/if}
  </button>
  {#if status}<div class="status" data-status={status} role="status"><i></i>{say(`live.${status}`)}</div>{/if}
  {#if tip}
    {@const of = told(tip.seat)}
    {@const name = seatNamed(house.labels[tip.seat] ?? '')}
    <div class="tip" class:below={tip.top < TIP_ROOM} style:left="{tip.left}px" style:top="{tip.top}px" aria-hidden="true">
      <strong><Exact text={name.seat} /></strong><br />{#if name.section}<Exact text={name.section} /><br />{/if}{#if of.tier?.types[0]}{@const { total, usual } = of.tier.types[0]}<Exact text={money(total)} /> <Usual price={usual && money(usual.total)} />{/if}{#if !isPlanOnly}{of.tier?.types[0] ? ' · ' : ''}{of.state}{/if}
      {#if (house.attributes[tip.seat] ?? 0) & RESTRICTED}<br />{say('seat.restricted')}{/if}
      {#if (house.attributes[tip.seat] ?? 0) & WHEELCHAIR}<br />{say('seat.wheelchair')}{/if}
    </div>
  {/if}
</div>
