//! Draws a seating plan: seats in the colours of their categories, areas, what is only drawn, and marked seats above all. As much of
//! it is written as there is room for. Deliberately not here: pointers and buttons (`Drawing.svelte`).
import { contrast } from '$lib/components/colour';
import type { View } from '$domain/seat-map/canvas';
import type { Shape } from '$domain/seat-map/house';
import { lettering } from '$domain/seat-map/labels';
import type { Colours, Mark } from './colours';
import type { Scene } from '$admin/shared/plans/scene';

export type Marks = ReadonlyMap<number, Mark>;

/** Pixels of a seat from which it has round corners, rows have names, and seats numbers. */
const [ROUND_FROM, ROWS_FROM, NUMBERS_FROM] = [6, 9, 18];
/** A marked seat is seen from afar. */
const MARK_LEAST = 7;
/** What is drawn of a seat's room. */
const SEAT = 0.78;
const [WHITE, BLACK] = ['#ffffff', '#10151d'];

const HEX = /^#[0-9a-f]{6}$/i;
const inkOn = (colour: string): string => (!HEX.test(colour) || contrast(colour, WHITE) >= contrast(colour, BLACK) ? WHITE : BLACK);

export class Painter {
  private readonly context: CanvasRenderingContext2D;
  private readonly seen: number[] = [];

  constructor(private readonly element: HTMLCanvasElement, private readonly scene: Scene) {
    this.context = element.getContext('2d', { alpha: false }) as CanvasRenderingContext2D;
  }

  /** Without a word for the stage there are no words at all. */
  draw(view: View, density: number, colours: Colours, marks: Marks, stage = ''): void {
    const { context, element, scene } = this;
    const scale = view.scale * density;
    const px = (x: number) => x * scale + view.x * density;
    const py = (y: number) => y * scale + view.y * density;
    context.globalAlpha = 1;
    context.fillStyle = colours.ground;
    context.fillRect(0, 0, element.width, element.height);
    const said = (text: string) => (stage ? text : '');
    for (const shape of scene.shapes) this.shape({ ...shape, text: said(shape.text) }, px, py, scale, density, colours);
    if (scene.stage) this.shape({ ...scene.stage, text: stage }, px, py, scale, density, colours);
    for (const { shape, category, name, capacity } of scene.areas) this.shape({ ...shape, text: said(`${name} · ${capacity}`) }, px, py, scale, density, colours, category);
    const margin = scene.pitch * 2;
    const at = (edge: number, from: number) => (edge - from * density) / scale;
    scene.index.within(at(0, view.x) - margin, at(0, view.y) - margin, at(element.width, view.x) + margin, at(element.height, view.y) + margin, this.seen);
    const size = Math.max(density, scene.pitch * SEAT * scale);
    this.seats(px, py, size, density, colours, marks.size > 0);
    if (stage) this.names(px, py, size, density, colours);
    this.marked(px, py, size, density, colours, marks);
  }

  /** Of a category, and of what is written on it. */
  private colour(category: number, colours: Colours): [string, string] {
    const own = this.scene.plan.categories[category]?.color ?? '';
    return [colours.tiers[category] ?? own, colours.tierInks[category] ?? inkOn(own)];
  }

  private shape(shape: Shape, px: (x: number) => number, py: (y: number) => number, scale: number, density: number, colours: Colours, category?: number): void {
    const { context } = this;
    const [first] = shape.points;
    if (!first) return;
    context.beginPath();
    if (shape.rx) context.ellipse(px(first[0]), py(first[1]), shape.rx * scale, shape.ry * scale, 0, 0, Math.PI * 2);
    else shape.points.forEach(([x, y], k) => context[k ? 'lineTo' : 'moveTo'](px(x), py(y)));
    context.closePath();
    const [colour, ink] = category === undefined ? [colours.soft, colours.ink] : this.colour(category, colours);
    if (shape.kind !== 'text') {
      context.fillStyle = colour;
      context.fill();
      context.strokeStyle = colours.line;
      context.lineWidth = density;
      context.stroke();
    }
    if (!shape.text) return;
    const middle = (k: 0 | 1) => (Math.min(...shape.points.map((p) => p[k])) + Math.max(...shape.points.map((p) => p[k]))) / 2;
    lettering(context, Math.max(11, Math.min(16, (shape.size * scale) / density)) * density);
    context.fillStyle = ink;
    context.fillText(shape.text, px(middle(0)), py(middle(1)));
  }

  private seats(px: (x: number) => number, py: (y: number) => number, size: number, density: number, colours: Colours, pale: boolean): void {
    const { context, scene } = this;
    const buckets = scene.plan.categories.map((): number[] => []);
    for (const i of this.seen) buckets[scene.category[i] as number]?.push(i);
    const round = size >= ROUND_FROM * density;
    // Beside marked seats the others step back.
    context.globalAlpha = pale ? 0.4 : 1;
    buckets.forEach((bucket, category) => {
      const [colour, ink] = this.colour(category, colours);
      context.fillStyle = colour;
      if (round) context.beginPath();
      for (const i of bucket) {
        const [x, y] = [px(scene.x[i] as number) - size / 2, py(scene.y[i] as number) - size / 2];
        if (round) context.roundRect(x, y, size, size, size * 0.18);
        else context.fillRect(x, y, size, size);
      }
      if (round) context.fill();
      if (size < NUMBERS_FROM * density) return;
      lettering(context, Math.round(size * 0.45));
      context.fillStyle = ink;
      for (const i of bucket) {
        const place = scene.plan.places[i];
        context.fillText(place?.attributes?.includes('wheelchair') ? '♿︎' : (place?.number ?? ''), px(scene.x[i] as number), py(scene.y[i] as number));
      }
    });
    context.globalAlpha = 1;
  }

  private names(px: (x: number) => number, py: (y: number) => number, size: number, density: number, colours: Colours): void {
    const { context, element, scene } = this;
    const put = ({ text, x, y }: { text: string; x: number; y: number }, up = 0) => {
      const [left, top] = [px(x), py(y) - up];
      if (left > 0 && top > 0 && left < element.width && top < element.height) context.fillText(text, left, top);
    };
    context.fillStyle = colours.ink2;
    if (size >= ROWS_FROM * density) {
      lettering(context, Math.max(10 * density, Math.min(14 * density, size * 0.6)));
      for (const name of scene.rows) put(name);
    }
    lettering(context, 12 * density);
    context.fillStyle = colours.ink;
    context.strokeStyle = colours.ground;
    context.lineWidth = 4 * density;
    context.lineJoin = 'round';
    // Above the front row, however small that is.
    const up = Math.max((px(scene.pitch) - px(0)) * 1.3, size / 2 + 9 * density);
    for (const name of scene.sections) {
      context.strokeText(name.text, px(name.x), py(name.y) - up);
      put(name, up);
    }
  }

  /** Each kind has a form of its own, so that colour is not all that tells them apart. */
  private marked(px: (x: number) => number, py: (y: number) => number, size: number, density: number, colours: Colours, marks: Marks): void {
    const { context, scene } = this;
    const half = Math.max(MARK_LEAST * density, size) / 2;
    context.lineWidth = Math.max(1.5 * density, half * 0.22);
    for (const [i, mark] of marks) {
      if (i >= scene.count) continue;
      const [x, y] = [px(scene.x[i] as number), py(scene.y[i] as number)];
      if (x < -half || y < -half || x > this.element.width + half || y > this.element.height + half) continue;
      context.fillStyle = context.strokeStyle = colours[mark];
      context.beginPath();
      if (mark === 'odd') context.arc(x, y, half, 0, Math.PI * 2);
      else context.roundRect(x - half, y - half, half * 2, half * 2, half * 0.3);
      context.fill();
      context.strokeStyle = colours.ground;
      context.beginPath();
      const q = half * 0.45;
      if (mark === 'wrong') context.moveTo(x - q, y - q), context.lineTo(x + q, y + q), context.moveTo(x + q, y - q), context.lineTo(x - q, y + q);
      context.stroke();
    }
  }
}
