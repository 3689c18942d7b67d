<!-- A seating plan as a picture that one can go nearer to: its seats in the colours of their categories, areas, the stage, and marked
     seats. It says nothing that is not written beside it too: readers of the page get its name alone.
     `marks` tells seats, by their number in `plan.places`, from the others; `onpick` hears which one was pointed at. `show` brings
     some into sight. -->
<script lang="ts">
  import { Camera } from '$domain/seat-map/camera';
  import type { View } from '$domain/seat-map/canvas';
  import { colourOf, type Colours, coloursIn, onLights } from './colours';
  import { type Marks, Painter } from './painter';
  import { type Plan, Scene } from '$admin/shared/plans/scene';
  import { word } from './words';

  type Props = { plan: Plan; name: string; marks?: Marks; legend?: boolean; onpick?: (seat: number) => void };
  let { plan, name, marks = new Map(), legend = true, onpick }: Props = $props();
  const TIP_HALF = 90;
  /** The buttons lie over so much of it at the bottom, in pixels. */
  const UNDER = 48;

  let box: HTMLElement | undefined = $state();
  let element: HTMLCanvasElement | undefined = $state();
  let tip: { left: number; top: number; text: string } | undefined = $state.raw();
  let camera: Camera | undefined;
  let painter: Painter | undefined;
  let colours: Colours | undefined;
  let density = 1;
  let queued = 0;

  const scene = $derived(new Scene(plan));
  const counts = $derived.by(() => {
    const of = plan.categories.map(() => 0);
    for (const { category } of plan.places) of[category] = (of[category] ?? 0) + 1;
    for (const { category, capacity } of plan.areas) if (capacity) of[category ?? 0] = (of[category ?? 0] ?? 0) + capacity;
    return of;
  });

  function paint(): void {
    cancelAnimationFrame(queued);
    queued = 0;
    if (!camera || !painter || !element) return;
    painter.draw(camera.view, density, (colours ??= coloursIn(box as HTMLElement)), marks, word('venues.stage'));
    element.dataset.drawn = String(scene.count);
  }
  const soon = () => (queued ||= requestAnimationFrame(paint));

  function point(at: { x: number; y: number } | undefined): number {
    const seat = at ? scene.index.nearest(at.x, at.y, scene.pitch * 0.75) : -1;
    const place = scene.plan.places[seat];
    const { scale, x, y } = (camera as Camera).view;
    const left = Math.max(TIP_HALF, Math.min((box?.clientWidth ?? 0) - TIP_HALF, (place?.x ?? 0) * scale + x));
    tip = place && { left, top: place.y * scale + y, text: `${place.label} · ${plan.categories[place.category]?.name ?? ''}` };
    return seat;
  }

  $effect(() => {
    const [of, on, within] = [scene, element, box];
    if (!on || !within) return;
    painter = new Painter(on, of);
    camera = new Camera(on, of.bounds, of.pitch, {
      onView: () => {
        tip = undefined;
        soon();
      },
      onHover: (at) => void point(at),
      onTap: (x, y) => {
        const seat = point({ x, y });
        if (seat >= 0) onpick?.(seat);
      },
    });
    /** All of it is shown, and stays so in a window of another size until somebody goes nearer. */
    let whole: View | undefined;
    const size = () => {
      const fits = !whole || camera?.view === whole;
      density = Math.min(2, devicePixelRatio);
      const { clientWidth: width, clientHeight: height } = within;
      [on.width, on.height] = [Math.round(width * density), Math.round(height * density)];
      camera?.resize(width, height, 0, UNDER);
      if (fits) {
        camera?.fit(true);
        whole = camera?.view;
      }
      paint();
    };
    const watch = new ResizeObserver(size);
    watch.observe(within);
    const dark = onLights(() => {
      colours = undefined;
      soon();
    });
    size();
    return () => {
      watch.disconnect();
      dark();
      cancelAnimationFrame(queued);
      queued = 0;
    };
  });
  $effect(() => {
    void marks;
    soon();
  });

  /** Has seats in sight, large enough to be read. */
  export function show(seats: Iterable<number>): void {
    const at = scene.middle(seats);
    if (at) camera?.reveal(...at);
  }
</script>

<figure aria-label={name}>
  <div class="drawing" bind:this={box}>
    {#key scene}<canvas bind:this={element} aria-hidden="true"></canvas>{/key}
    <div class="zoom">
      <button class="button" type="button" aria-label={word('venues.nearer')} onclick={() => camera?.zoom(1.6)}>+</button>
      <button class="button" type="button" aria-label={word('venues.farther')} onclick={() => camera?.zoom(1 / 1.6)}>−</button>
      <button class="button" type="button" onclick={() => camera?.fit()}>{word('venues.fit')}</button>
    </div>
    {#if tip}<div class="tip" style:left="{tip.left}px" style:top="{tip.top}px" aria-hidden="true">{tip.text}</div>{/if}
  </div>
  {#if legend && plan.categories.length}
    <figcaption class="legend">
      {#each plan.categories as { name, color }, i (name)}<span><i style:background={colourOf(i, color)}></i>{name} <span class="n">{word('venues.places', { n: counts[i] ?? 0 })}</span></span>{/each}
    </figcaption>
  {/if}
</figure>

<style>
  figure { margin: 0; min-inline-size: 0; }
  .drawing { position: relative; block-size: var(--drawing, min(62vh, 36rem)); overflow: hidden; }
  canvas { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; touch-action: none; cursor: grab; }
  .zoom { position: absolute; inset-block-end: var(--s3); inset-inline-end: var(--s3); display: flex; gap: var(--s1); }
  .zoom .button { min-inline-size: var(--control); padding-inline: var(--s2); justify-content: center; }
  .tip { position: absolute; pointer-events: none; inline-size: max-content; max-inline-size: 180px; padding: var(--s1) var(--s2); border-radius: var(--r-control); background: var(--ink); color: var(--card); font-size: var(--t-xs); transform: translate(-50%, calc(-100% - 12px)); overflow-wrap: anywhere; }
  figcaption { padding: var(--s2) var(--s4); border-block-start: 1px solid var(--hair); max-block-size: 7.5rem; overflow-y: auto; }
  figcaption > span { display: inline-flex; align-items: center; gap: 0.375rem; min-inline-size: 0; overflow-wrap: anywhere; }
  figcaption i { flex: none; inline-size: 0.75rem; block-size: 0.75rem; border-radius: 2px; box-shadow: inset 0 0 0 1px var(--line); }
  .n { font-variant-numeric: tabular-nums; }
</style>
