<!-- A plan to zoom, pan and point at. Screen readers only get its name, so the page must also say in words what is marked. -->
<script lang="ts">
  import { Camera } from '$domain/seat-map/camera';
  import type { Plan } from '$admin/shared/plans/plan';
  import { categoryColour, type Marks, onThemeChange, PlanCanvas } from './plan-canvas';
  import { t } from 'texts:admin-venues';

  type Props = { plan: Plan; name: string; marks?: Marks; legend?: boolean; onpick?: (seat: number) => void };
  let { plan, name, marks, legend = true, onpick }: Props = $props();
  const TIP_HALF_WIDTH = 90;
  const TOP_MARGIN = 12;
  const BUTTONS_HEIGHT = 48;
  const ZOOM_STEP = 1.6;

  let tip: { left: number; top: number; text: string } | undefined = $state.raw();
  let camera: Camera;

  const counts = $derived.by(() => {
    const all = plan.categories.map(() => 0);
    for (const { category } of plan.places) all[category] = (all[category] ?? 0) + 1;
    for (const { category, capacity } of plan.areas) all[category ?? 0] = (all[category ?? 0] ?? 0) + capacity;
    return all;
  });

  function draw(element: HTMLCanvasElement) {
    const canvas = new PlanCanvas(element, plan);
    const { bounds, seat: seatSize, pitch } = canvas.house;
    let frame = 0;

    function paint(isMoving = false) {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => canvas.draw(camera.view, isMoving));
    }

    function pointAt(at: { x: number; y: number } | undefined): number {
      const seat = at ? canvas.index.nearest(at.x, at.y, pitch * 0.75) : -1;
      const place = plan.places[seat];
      const { scale, x, y } = camera.view;
      tip = place && {
        left: Math.max(TIP_HALF_WIDTH, Math.min(element.clientWidth - TIP_HALF_WIDTH, place.x * scale + x)),
        top: place.y * scale + y,
        text: `${place.label} · ${plan.categories[place.category]?.name ?? ''}`,
      };
      return seat;
    }

    camera = new Camera(element, bounds, seatSize, {
      onView(_view, isMoving) {
        tip = undefined;
        paint(isMoving);
      },
      onHover: pointAt,
      onTap(x, y) {
        const seat = pointAt({ x, y });
        if (seat >= 0) onpick?.(seat);
      },
    });

    function resize() {
      if (element.clientWidth) camera.resize(element.clientWidth, element.clientHeight, TOP_MARGIN, BUTTONS_HEIGHT);
    }
    resize();
    const observer = new ResizeObserver(resize);
    observer.observe(element);

    function restyle() {
      canvas.restyle(marks);
      paint();
    }
    $effect(restyle);
    const stopWatchingTheme = onThemeChange(restyle);
    return () => {
      cancelAnimationFrame(frame);
      observer.disconnect();
      stopWatchingTheme();
    };
  }

  /** Brings the middle of these seats into sight, large enough to be read. */
  export function show(seats: number[]): void {
    const places = seats.flatMap((seat) => plan.places[seat] ?? []);
    const mean = (axis: 'x' | 'y') => places.reduce((sum, place) => sum + place[axis], 0) / places.length;
    if (places.length) camera.reveal(mean('x'), mean('y'));
  }
</script>

<figure aria-label={t('venues.drawn', { name })}>
  <div class="drawing">
    <!-- A camera never lets go of its element, so each plan needs a new one. -->
    {#key plan}<canvas {@attach draw} aria-hidden="true"></canvas>{/key}
    <div class="zoom">
      <button class="button" type="button" aria-label={t('zoom.in')} onclick={() => camera.zoom(ZOOM_STEP)}>+</button>
      <button class="button" type="button" aria-label={t('zoom.out')} onclick={() => camera.zoom(1 / ZOOM_STEP)}>
        −
      </button>
      <button class="button" type="button" onclick={() => camera.fit()}>{t('venues.fit')}</button>
    </div>
    {#if tip}
      <div class="tip" style:left="{tip.left}px" style:top="{tip.top}px" aria-hidden="true">{tip.text}</div>
    {/if}
  </div>
  {#if legend && plan.categories.length}
    <figcaption class="legend">
      {#each plan.categories as category, i (category.name)}
        <span>
          <i style:background={categoryColour(i, category.color)}></i>
          {category.name}
          <span>{t('venues.n', { n: counts[i] ?? 0 })}</span>
        </span>
      {/each}
    </figcaption>
  {/if}
</figure>

<style>
  figure {
    margin: 0;
    min-inline-size: 0;
  }
  .drawing {
    position: relative;
    block-size: var(--drawing, min(62vh, 36rem));
    overflow: hidden;
  }
  canvas {
    position: absolute;
    inline-size: 100%;
    block-size: 100%;
    touch-action: none;
    cursor: grab;
  }
  .zoom {
    position: absolute;
    inset-block-end: var(--s3);
    inset-inline-end: var(--s3);
    display: flex;
    gap: var(--s1);
  }
  .zoom .button {
    min-inline-size: var(--control);
    padding-inline: var(--s2);
    justify-content: center;
  }
  .tip {
    position: absolute;
    pointer-events: none;
    inline-size: max-content;
    max-inline-size: 180px;
    padding: var(--s1) var(--s2);
    border-radius: var(--r-control);
    background: var(--ink);
    color: var(--card);
    font-size: var(--t-xs);
    transform: translate(-50%, calc(-100% - 12px));
    overflow-wrap: anywhere;
  }
  figcaption {
    padding: var(--s2) var(--s4);
    border-block-start: 1px solid var(--hair);
    max-block-size: 7.5rem;
    overflow-y: auto;
  }
  figcaption > span {
    display: inline-flex;
    align-items: center;
    gap: 0.375rem;
    overflow-wrap: anywhere;
  }
  figcaption i {
    flex: none;
    inline-size: 0.75rem;
    block-size: 0.75rem;
    border-radius: 2px;
    box-shadow: inset 0 0 0 1px var(--line);
  }
</style>
