<!-- The plan in the colours of its prices. Whoever has chosen a price paints seats with it: the table beside it and the choice of a
     category's price do the same without a pointer. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { House, type Shape, WHEELCHAIR } from '$domain/seat-map/house';
  import type { Tier } from '$domain/seat-map/tiers';
  import { drawWheelchair } from '$domain/seat-map/wheelchair-symbol';
  import { type Painted, type Point, rowsOf, touched } from './painting';
  import { TINTS } from './sheet';

  /** `tints` are the colours of categories that have a price; `lit` are the categories that stand out; `onpaint` is there while a price is chosen. */
  type Props = { geometry: Schemas['Geometry']; painted: Painted; tints: ReadonlyMap<string, number>; lit: ReadonlySet<string>; name: string; onpaint?: ((seats: number[]) => void) | undefined };
  let { geometry, painted, tints, lit, name, onpaint }: Props = $props();
  const [MARGIN, LEAST, TALL] = [8, 1.2, 0.9];

  let element: HTMLCanvasElement | undefined = $state();
  let probe: HTMLElement | undefined = $state();
  let width = $state(0);
  let lights = $state(0);
  // Each category is a price of its own here: its colour is looked up while drawing.
  const house = $derived(new House(geometry, geometry.categories.map((of): Tier => ({ id: of.name, name: of.name, from: undefined, types: [] })), { price_tiers: geometry.categories.map((of) => ({ id: of.name, name: of.name, categories: [of.name] })) } as unknown as Schemas['Showtime']));
  /** How large a seat's distance is on the page, and where the plan's origin is. */
  const view = $derived.by(() => {
    const [left, top, right, bottom] = house.bounds;
    const scale = Math.min((width - 2 * MARGIN) / Math.max(1, right - left), (width * TALL) / Math.max(1, bottom - top));
    return { scale, x: (width - (right - left) * scale) / 2 - left * scale, y: MARGIN - top * scale, height: (bottom - top) * scale + 2 * MARGIN };
  });

  $effect(() => {
    const context = element?.getContext('2d');
    if (!element || !context || !probe || !width) return;
    void lights;
    const { scale, x, y, height } = view;
    const density = Math.min(2, devicePixelRatio);
    [element.width, element.height] = [Math.round(width * density), Math.round(height * density)];
    element.style.height = `${height}px`;
    const of = (token: string) => {
      (probe as HTMLElement).style.color = `var(--${token})`;
      return getComputedStyle(probe as HTMLElement).color;
    };
    const colours = Array.from({ length: TINTS }, (_, i) => of(`tier-${i}`));
    const [none, soft, line, ink] = [of('line'), of('soft'), of('line'), of('ink-2')];
    context.setTransform(density * scale, 0, 0, density * scale, density * x, density * y);
    const outline = (shape: Shape) => {
      const [[px = 0, py = 0] = []] = shape.points;
      context.beginPath();
      if (shape.rx) context.ellipse(px, py, shape.rx, shape.ry, 0, 0, 2 * Math.PI);
      else shape.points.forEach(([qx, qy], k) => (k ? context.lineTo(qx, qy) : context.moveTo(qx, qy)));
      context.closePath();
    };
    const dip = (category: string) => {
      const tint = tints.get(category);
      context.fillStyle = tint === undefined ? none : (colours[tint] as string);
      context.globalAlpha = lit.size && !lit.has(category) ? 0.2 : tint === undefined ? 0.45 : 1;
    };
    context.lineWidth = 1 / scale;
    [context.textAlign, context.textBaseline] = ['center', 'middle'];
    for (const shape of [...(house.stage ? [house.stage] : []), ...house.decoration]) {
      if (shape.kind === 'text') {
        context.fillStyle = ink;
        context.font = `${shape.size}px sans-serif`;
        context.fillText(shape.text, ...(shape.points[0] as [number, number]));
        continue;
      }
      [context.fillStyle, context.strokeStyle] = [soft, line];
      outline(shape);
      context.fill();
      context.stroke();
    }
    for (const area of house.areas) {
      if (!area.shape) continue;
      dip(geometry.categories[area.tier]?.name ?? '');
      outline(area.shape);
      context.fill();
    }
    const size = Math.max(house.seat, LEAST / scale);
    const seats = new Map<string, number[]>();
    for (let i = 0; i < house.count; i++) {
      const category = painted.get(i) ?? geometry.categories[house.tier[i] as number]?.name ?? '';
      const same = seats.get(category);
      if (same) same.push(i);
      else seats.set(category, [i]);
    }
    for (const [category, all] of seats) {
      dip(category);
      for (const i of all) context.fillRect((house.x[i] as number) - size / 2, (house.y[i] as number) - size / 2, size, size);
      const symbol = tints.has(category) ? of(`tier-ink-${tints.get(category)}`) : ink;
      context.globalAlpha = 1;
      for (const i of all) if ((house.attributes[i] as number) & WHEELCHAIR) drawWheelchair(context, house.x[i] as number, house.y[i] as number, size, symbol);
    }
  });
  $effect(() => {
    const dark = matchMedia('(prefers-color-scheme: dark)');
    const changed = () => (lights += 1);
    dark.addEventListener('change', changed);
    return () => dark.removeEventListener('change', changed);
  });

  /** Where the brush was last, while it is down. */
  let last: Point | undefined;
  const stroke = (event: PointerEvent) => {
    if (!onpaint || (event.type === 'pointerdown' ? event.button !== 0 : !last)) return;
    const to: Point = [(event.offsetX - view.x) / view.scale, (event.offsetY - view.y) / view.scale];
    if (!last) element?.setPointerCapture(event.pointerId);
    const seats = touched(house, last ?? to, to);
    last = to;
    if (seats.length) onpaint(event.shiftKey ? rowsOf(house, seats) : seats);
  };
  const lift = () => (last = undefined);
</script>

<div class="plan" role="img" aria-label={name} bind:clientWidth={width}><canvas bind:this={element} class:brush={onpaint} aria-hidden="true" onpointerdown={stroke} onpointermove={stroke} onpointerup={lift} onpointercancel={lift}></canvas><i bind:this={probe} hidden></i></div>

<style>
  .plan { min-inline-size: 0; overflow: hidden; }
  canvas { display: block; inline-size: 100%; }
  .brush { cursor: crosshair; touch-action: none; }
</style>
