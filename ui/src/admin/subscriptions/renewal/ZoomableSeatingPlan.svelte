<!-- A seating plan that can be moved and zoomed, on which a page draws its own marks. The list beside it says the same to screen readers. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import '$domain/seat-map/seats.css';
  import { t } from 'texts:base';
  import { Camera } from '$domain/seat-map/camera';
  import { GridIndex } from '$domain/seat-map/grid-index';
  import { boxOf, isStage, type Point } from '$domain/seat-map/highlights';
  import type { House } from '$domain/seat-map/house';
  import { approach } from '$domain/seat-map/surface';
  import { middleOf, outlineOf, rowStart } from './plan-outlines';

  /** `nameOf` says what pointing at a seat tells. With `start`, the plan opens zoomed in on those points. */
  type Props = {
    house: House;
    nameOf: (seat: number) => string;
    start?: Point[];
    onseat?: (seat: number) => void;
    children: Snippet;
  };
  let { house, nameOf, start = [], onseat, children }: Props = $props();
  /** A mouse can hit a seat of so many pixels, but a finger needs the camera's own minimum. */
  const MOUSE_FROM = 10;
  /** Names keep this size in pixels while the plan is small, and the letters of rows appear from the second size on. */
  const [NAME_PX, ROWS_FROM_PX] = [10, 7];
  let box: HTMLElement;
  let camera: Camera | undefined;
  let view = $state.raw({ scale: 0, x: 0, y: 0 });
  let isZoomed = $state(false);
  let pointed = $state(-1);

  const shapes = $derived(
    [
      house.stage ?? [],
      house.decoration,
      house.areas.flatMap(({ shape, name }) => (shape ? { ...shape, text: name } : [])),
    ].flat(),
  );
  const sections = $derived(house.sections.filter(({ seats }) => seats.length));

  const letterSize = $derived(house.pitch * 0.55);

  onMount(() => {
    const index = new GridIndex(house.x, house.y, house.bounds, house.pitch * 2);
    const seatAt = (x: number, y: number) => index.nearest(x, y, house.pitch * 0.6);
    const own = (camera = new Camera(box, house.bounds, house.seat, {
      onView: (to) => ([view, isZoomed] = [to, !!camera?.part()]),
      onHover: (at) => (pointed = at ? seatAt(at.x, at.y) : -1),
      onTap(x, y, { scale }) {
        const isMeant = own.means() || (matchMedia('(pointer: fine)').matches && house.seat * scale >= MOUSE_FROM);
        pointed = isMeant ? seatAt(x, y) : -1;
        if (!isMeant) approach(house, own, x, y);
        else if (pointed >= 0) onseat?.(pointed);
      },
    }));
    const watch = new ResizeObserver(() => {
      const isFirst = !view.scale;
      if (box.clientWidth) own.resize(box.clientWidth, box.clientHeight, 0, 0);
      if (isFirst && view.scale && start.length) own.frame(boxOf(start));
    });
    watch.observe(box);
    return () => watch.disconnect();
  });
</script>

<div class="map">
  <div class="surface" bind:this={box} data-hall>
    <svg aria-hidden="true">
      <g
        transform="translate({view.x} {view.y}) scale({view.scale})"
        font-size={Math.min(letterSize * 3, Math.max(letterSize, NAME_PX / view.scale))}
      >
        {#each shapes as shape, at (at)}
          {const [x, y] = $derived(middleOf(shape.points))}
          <path d={outlineOf(shape)} />
          <text {x} {y}>{shape.text || (shape === house.stage || isStage(shape) ? t('stage') : '')}</text>
        {/each}
        {#each sections as { index, short, head, rows } (index)}
          {#if sections.length > 1}<text class="strong" x={head[0]} y={head[1]}>{short}</text>{/if}
          {#each letterSize * view.scale < ROWS_FROM_PX ? [] : rows as { label, seats }, at (at)}
            {const [x, y] = $derived(rowStart(house, seats[0] ?? 0))}
            <text {x} {y} font-size={letterSize}>{label}</text>
          {/each}
        {/each}
        {@render children()}
      </g>
    </svg>
  </div>
  <button
    class="zoom"
    type="button"
    aria-label={isZoomed ? undefined : t('zoom.in')}
    onclick={() => (isZoomed ? camera?.fit() : camera?.zoom(2))}
  >
    {#if isZoomed}{t('zoom.fit')}{:else}<span aria-hidden="true">+</span>{/if}
  </button>
  {#if pointed >= 0}<div class="status" aria-hidden="true">{nameOf(pointed)}</div>{/if}
</div>

<style>
  .map {
    block-size: clamp(18rem, min(100vh - 27rem, 90vw), 44rem);
    background: none;
  }
  .surface,
  svg {
    inline-size: 100%;
    block-size: 100%;
  }
  .surface {
    touch-action: none;
    user-select: none;
    cursor: pointer;
  }
  /* The camera measures a pointer from the element that it is over. */
  svg,
  .status {
    pointer-events: none;
  }
  .map .status {
    background: var(--ink);
    color: var(--ground);
  }
  .zoom span {
    font-size: 1.25rem;
  }
  path {
    fill: var(--soft);
    stroke: var(--line);
    vector-effect: non-scaling-stroke;
  }
  text {
    fill: var(--ink-2);
    text-anchor: middle;
    dominant-baseline: central;
  }
</style>
