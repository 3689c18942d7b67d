<!-- The drawing: a canvas for pointers. Whatever they do on it can be done by keys, and through the panels beside it. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { Camera } from '$domain/seat-map/camera';
  import type { Drawing, Tool } from './drawing.svelte';
  import { boxOf, insert, move, paint } from './edit';
  import { distance } from './line';
  import { made } from './made';
  import { type Besides, type Colours, coloursOf, Ink, type Picture } from './ink';
  import type { Paper } from './paper';
  import { boundsOf, type Plan, type Point, type Seat } from './plan';
  import { linesFor, snap } from './snap';
  import { word } from 'texts:admin-plan';

  type Props = { drawing: Drawing; paper: Paper; picture: Picture | undefined; names: boolean; numbers: boolean; sold: Besides['sold']; snaps: boolean };
  let { drawing, paper, picture, names, numbers, sold, snaps }: Props = $props();

  /** Pixels within which something that is moved catches on a line, and below which a pull is a click. */
  const [CATCHES, CLICK] = [6, 4];

  let box: HTMLElement | undefined = $state();
  let canvas: HTMLCanvasElement | undefined = $state();
  let colours: Colours | undefined = $state.raw();
  let camera: Camera | undefined;
  const ink = new Ink();
  /** The camera looks at this very list: what is drawn may grow. */
  const bounds: [number, number, number, number] = [0, 0, 1, 1];
  let [queued, space] = [false, false];

  /** What the pointer is doing: from where, where it is, and what it began with. */
  type Pull = { does: 'move' | 'band' | 'paint' | 'draw'; last: PointerEvent; from: Point; to: Point; brushed: Point; plan: Plan; chosen: ReadonlySet<string>; hit: string | undefined; held: Seat | undefined; lines: [number[], number[]]; at: number; adds: boolean };
  let pull: Pull | undefined;
  /** Fingers on the drawing, and whether the camera is being given one that was drawing. */
  const fingers = new Set<number>();
  let passes = false;

  const far = (one: Pull) => Math.hypot(one.to.x - one.from.x, one.to.y - one.from.y) * (camera?.view.scale ?? 1) > CLICK;
  function pulled(): { dx: number; dy: number; at?: { x?: number; y?: number } } {
    if (pull?.does !== 'move' || !far(pull)) return { dx: 0, dy: 0 };
    const [dx, dy] = [pull.to.x - pull.from.x, pull.to.y - pull.from.y];
    // The seat that is held catches, and all others go with it.
    if (!snaps || !pull.held) return { dx, dy };
    const caught = snap(pull.held, dx, dy, pull.lines[0], pull.lines[1], CATCHES / (camera?.view.scale ?? 1));
    return { dx: caught.dx, dy: caught.dy, at: caught };
  }

  function put(tool: Tool, from: Point, to: Point, wide: boolean): void {
    const [plan, chosen] = insert(drawing.plan, made(drawing, tool, from, to, wide));
    const [left, top, right, bottom] = boundsOf(wide ? [from, to] : [from]);
    drawing.change(tool === 'stage' ? { ...plan, focal: { x: (left + right) / 2, y: (top + bottom) / 2 } } : plan, chosen);
    drawing.tool = 'select';
  }
  function drawnBounds(): [number, number, number, number] {
    const corners = paper.areas.flatMap(({ area }) => { const [left, top, right, bottom] = boxOf(area); return [{ x: left, y: top }, { x: right, y: bottom }]; });
    return boundsOf([...paper.seats, ...corners]);
  }
  /** Puts something into the free room below all that is there: what a click does, without a pointer. */
  export function add(tool: Tool): void {
    const [left, , right, bottom] = drawnBounds();
    const from = { x: (left + right) / 2, y: bottom + drawing.block.rowGap * 2 };
    put(tool, from, from, false);
    fit();
  }
  /** Fills the window with what is drawn. The empty paper around it shows on zooming out. */
  export function fit(): void {
    if (!box || !paper.seats.length) return camera?.fit();
    const [[left, top, right, bottom], margin] = [drawnBounds(), paper.gap * 4];
    Object.assign(bounds, paper.bounds);
    camera?.lookAt((left + right) / 2, (top + bottom) / 2, Math.min(box.clientWidth / (right - left + margin), box.clientHeight / (bottom - top + margin)));
  }
  export const zoom = (factor: number): void => camera?.zoom(factor);
  /** Has what is chosen in sight. */
  export function reveal(): void {
    const chosen = [...paper.seats.filter(({ id }) => drawing.chosen.has(id)), ...paper.areas.filter(({ key }) => drawing.chosen.has(key)).map(({ area }) => area)];
    const [left, top, right, bottom] = boundsOf(chosen);
    if (chosen.length) camera?.reveal((left + right) / 2, (top + bottom) / 2, chosen.length === 1);
  }
  /** Lets go of what is being drawn or moved. */
  export function cancel(): boolean {
    const was = !!pull;
    if (pull?.does === 'paint' && drawing.plan !== pull.plan) drawing.undo();
    pull = undefined;
    draw();
    return was;
  }

  function draw(): void {
    if (queued) return;
    queued = true;
    requestAnimationFrame(() => {
      queued = false;
      const context = canvas?.getContext('2d');
      if (!context || !camera || !colours) return;
      const draws = pull?.does === 'draw' && far(pull) ? pull : undefined;
      const ghost = draws && (drawing.tool === 'row' || drawing.tool === 'block') ? made(drawing, drawing.tool, draws.from, draws.to, true).flatMap(({ rows }) => rows.flatMap(({ seats }) => seats)) : undefined;
      const band = pull?.does === 'band' || (draws && !ghost) ? ([(pull as Pull).from, (pull as Pull).to] as const) : undefined;
      const besides: Besides = { chosen: drawing.chosen, ...pulled(), band, ghost, picture, names, numbers, sold };
      ink.draw(context, paper, camera.view, colours, Math.min(2, devicePixelRatio), besides);
    });
  }

  const point = (event: PointerEvent): Point => {
    const { scale, x, y } = (camera as Camera).view;
    return { x: (event.offsetX - x) / scale, y: (event.offsetY - y) / scale };
  };
  /** Paints what lies on the way there: a quick hand skips seats. */
  function brush(to: Point): void {
    if (!pull) return;
    const { category, plan, chosen } = drawing;
    const [{ x, y }, steps] = [pull.brushed, Math.ceil(distance(pull.brushed, to) / (paper.gap / 2)) || 1];
    const hits = Array.from({ length: steps }, (_, i) => paper.hit(x + ((to.x - x) * (i + 1)) / steps, y + ((to.y - y) * (i + 1)) / steps));
    pull.brushed = to;
    drawing.change(paint(plan, new Set(hits.filter((hit) => hit !== undefined)), category), chosen, `paint ${pull.at}`, pull.at);
  }
  function down(event: PointerEvent): void {
    if (event.pointerType === 'touch') fingers.add(event.pointerId);
    // The camera has the rest: the middle button, and whoever holds the space bar.
    if (!camera || passes || event.button || space) return;
    if (fingers.size > 1) {
      // Two fingers zoom and move the paper: what the first one began was not meant.
      const last = pull?.last;
      cancel();
      passes = true;
      if (last) canvas?.dispatchEvent(new PointerEvent('pointerdown', last));
      passes = false;
      return;
    }
    const from = point(event);
    const hit = paper.hit(from.x, from.y);
    const { tool, plan, several, chosen: before } = drawing;
    // One finger moves what is chosen, otherwise the paper; a tap chooses.
    if (tool === 'select' && event.pointerType === 'touch' && !several && !(hit && before.has(hit))) return;
    event.stopImmediatePropagation();
    canvas?.setPointerCapture(event.pointerId);
    box?.focus({ preventScroll: true });
    const adds = several || event.shiftKey || event.ctrlKey || event.metaKey;
    const does = tool === 'paint' ? 'paint' : tool !== 'select' ? 'draw' : hit && !several ? 'move' : 'band';
    if (does === 'move' && hit) {
      if (adds) drawing.toggle([hit]);
      else if (!before.has(hit)) drawing.choose([hit]);
    } else if (does === 'band' && !adds) drawing.choose([]);
    const others = does === 'move' ? paper.seats.filter(({ id }) => !drawing.chosen.has(id)) : [];
    pull = { does, last: event, from, to: from, brushed: from, plan, chosen: adds ? before : new Set(), hit, held: does === 'move' ? paper.seats.find(({ id }) => id === hit) : undefined, lines: linesFor(others), at: Date.now(), adds };
    if (does === 'paint') brush(from);
    draw();
  }
  function moved(event: PointerEvent): void {
    if (!pull || event.pointerId !== pull.last.pointerId) return;
    event.stopImmediatePropagation();
    [pull.to, pull.last] = [point(event), event];
    if (pull.does === 'band' && far(pull)) drawing.choose([...pull.chosen, ...paper.within([pull.from, pull.to])]);
    if (pull.does === 'paint') for (const one of event.getCoalescedEvents?.() ?? [event]) brush(point(one));
    draw();
  }
  function up(event: PointerEvent): void {
    fingers.delete(event.pointerId);
    if (!pull || event.pointerId !== pull.last.pointerId) return;
    event.stopImmediatePropagation();
    const { dx, dy } = pulled();
    const done = pull;
    const wide = far(done);
    pull = undefined;
    if (done.does === 'move' && wide) drawing.change(move(drawing.plan, drawing.chosen, dx, dy));
    else if (done.hit && !wide && done.does === 'move' && !done.adds) drawing.choose([done.hit]);
    else if (done.hit && !wide && done.does === 'band') drawing.toggle([done.hit]);
    if (done.does === 'draw') put(drawing.tool, done.from, done.to, wide);
    draw();
  }
  /** Twice: the whole row. Three times: the whole section. */
  function clicked(event: MouseEvent): void {
    if (drawing.tool !== 'select' || drawing.several) return;
    if (event.detail === 2) drawing.widen('row');
    if (event.detail === 3) drawing.widen('section');
  }

  onMount(() => {
    const [element, around] = [canvas as HTMLCanvasElement, box as HTMLElement];
    const stop = new AbortController();
    const options = { signal: stop.signal, capture: true };
    element.addEventListener('pointerdown', down, options);
    element.addEventListener('pointermove', moved, options);
    element.addEventListener('pointerup', up, options);
    element.addEventListener('pointercancel', (event) => {
      fingers.delete(event.pointerId);
      cancel();
    }, options);
    Object.assign(bounds, paper.bounds);
    camera = new Camera(element, bounds, paper.seat, { onView: draw, onHover: () => undefined, onTap: (x, y) => drawing.choose([paper.hit(x, y) ?? []].flat()) });
    const dark = matchMedia('(prefers-color-scheme: dark)');
    const look = () => (colours = coloursOf(around));
    look();
    dark.addEventListener('change', look, options);
    const themes = new MutationObserver(look);
    themes.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] });
    const sizes = new ResizeObserver(() => {
      const [width, height, density] = [around.clientWidth, around.clientHeight, Math.min(2, devicePixelRatio)];
      Object.assign(element, { width: Math.round(width * density), height: Math.round(height * density) });
      camera?.resize(width, height, 0, 0);
    });
    sizes.observe(around);
    const held = (event: KeyboardEvent) => {
      if (event.code === 'Space' && event.target === around) {
        event.preventDefault();
        space = event.type === 'keydown';
      }
    };
    around.addEventListener('keydown', held, options);
    addEventListener('keyup', held, options);
    return () => {
      stop.abort();
      themes.disconnect();
      sizes.disconnect();
    };
  });
  $effect(() => {
    Object.assign(bounds, paper.bounds);
    void [drawing.chosen, colours, picture, names, numbers, sold];
    draw();
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="sheet-of-plan" role="application" aria-label={word('plan.sheet')} aria-describedby="plan-status" tabindex="0" bind:this={box} data-tool={drawing.tool}>
  <canvas bind:this={canvas} onclick={clicked} aria-hidden="true"></canvas>
</div>

<style>
  div { position: absolute; inset: 0; overflow: hidden; }
  div:focus-visible { outline-offset: -3px; }
  canvas { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; touch-action: none; }
  [data-tool='select'] canvas { cursor: default; }
  canvas { cursor: crosshair; }
</style>
