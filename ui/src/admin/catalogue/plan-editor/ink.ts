//! Draws a plan on a canvas. What stays the same from frame to frame is drawn once and then laid down as a picture: thousands of seats
//! are pulled about as quickly as one. Deliberately not here: pointers and keys (`Sheet.svelte`).
import type { View } from '$domain/seat-map/canvas';
import type { Shape } from '$domain/seat-map/house';
import { lettering } from '$domain/seat-map/labels';
import { drawWheelchair } from '$domain/seat-map/wheelchair-symbol';
import type { Chosen } from './edit';
import { distance } from './line';
import type { Paper } from './paper';
import type { Area, Point, Seat } from './plan';

export type Colours = { ground: string; card: string; ink: string; ink2: string; line: string; hair: string; accent: string; bad: string; tiers: string[]; tierInks: string[] };
export type Picture = { image: CanvasImageSource; x: number; y: number; width: number; height: number; pale: number };
/** What is shown besides the plan: how far the chosen things are being pulled, what is being drawn, lines that something catches on. */
export type Besides = { chosen: Chosen; dx: number; dy: number; band?: readonly [Point, Point] | undefined; ghost?: readonly Point[] | undefined; at?: { x?: number; y?: number } | undefined; picture?: Picture | undefined; names: boolean; numbers: boolean; sold: ReadonlySet<string> | undefined };

/** Pixels of a seat from which it has round corners, names of rows, and its number. */
const [ROUND_FROM, NAMES_FROM, NUMBERS_FROM] = [7, 8, 13];
/** So much more than the canvas is drawn of what is pulled, on each side: it comes into sight. */
const BEYOND = 0.4;

/** Where and how one draws: `s` is pixels for a unit of the plan, which begins at `left` and `top`. */
type Pen = { context: CanvasRenderingContext2D; paper: Paper; s: number; left: number; top: number; size: number; density: number; colours: Colours; names: boolean; numbers: boolean; sold: ReadonlySet<string> | undefined };
/** Whether something is to be drawn, by its key. */
type Of = (key: string) => boolean;
const inSight = ({ context: { canvas } }: Pen, x: number, y: number, room: number): boolean => x > -room && y > -room && x < canvas.width + room && y < canvas.height + room;
const tierOf = ({ paper, colours }: Pen, category: number): string => (category < 5 ? (colours.tiers[category] as string) : (paper.colours[category] as string));

export class Ink {
  /** Pictures of what was the same in two frames, with all that they depend on. */
  private readonly layers = new Map<string, { of: readonly unknown[]; picture?: HTMLCanvasElement }>();

  draw(context: CanvasRenderingContext2D, paper: Paper, { scale, x, y }: View, colours: Colours, density: number, besides: Besides): void {
    const { canvas } = context;
    const { chosen, dx, dy, names, numbers, sold } = besides;
    const s = scale * density;
    const pen: Pen = { context, paper, s, left: x * density, top: y * density, size: Math.max(1.5 * density, paper.seat * s), density, colours, names, numbers, sold };
    context.clearRect(0, 0, canvas.width, canvas.height);
    if (besides.picture) {
      const { image, x, y, width, height, pale } = besides.picture;
      context.globalAlpha = pale;
      context.drawImage(image, x * s + pen.left, y * s + pen.top, width * s, height * s);
      context.globalAlpha = 1;
    }
    const pulled: Pen = { ...pen, left: pen.left + dx * s, top: pen.top + dy * s };
    frames(pulled, chosen);
    const of = [paper, scale, x, y, colours, canvas.width, canvas.height, names, numbers, sold];
    if (dx || dy) {
      this.layer('rest', [...of, chosen], pen, pen, 0, (pen) => things(pen, (key) => !chosen.has(key), true));
      this.layer('pulled', [...of, chosen], pen, pulled, BEYOND, (pen) => things(pen, (key) => chosen.has(key), false));
    } else {
      this.layers.delete('rest');
      this.layers.delete('pulled');
      this.layer('all', of, pen, pen, 0, (pen) => things(pen, () => true, true));
    }
    outlines(pulled, chosen);
    overlay(pen, besides);
  }

  /** Draws something where it is now. `base` is where it was when its picture was made. */
  private layer(name: string, of: readonly unknown[], base: Pen, now: Pen, beyond: number, paint: (pen: Pen) => void): void {
    const { canvas } = now.context;
    const before = this.layers.get(name);
    // The first time as it is: while one zooms, each frame is another.
    if (!before || before.of.some((one, i) => one !== of[i])) {
      this.layers.set(name, { of });
      return paint(now);
    }
    const [mx, my] = [Math.round(canvas.width * beyond), Math.round(canvas.height * beyond)];
    if (!before.picture) {
      before.picture = Object.assign(document.createElement('canvas'), { width: canvas.width + 2 * mx, height: canvas.height + 2 * my });
      const context = before.picture.getContext('2d');
      if (context) paint({ ...base, context, left: base.left + mx, top: base.top + my });
    }
    now.context.drawImage(before.picture, Math.round(now.left - base.left) - mx, Math.round(now.top - base.top) - my);
  }
}

/** Behind chosen seats: a frame with a gap, since the colour within is that of the price. Neighbours share one. */
function frames({ context, paper, s, left, top, size, density, colours }: Pen, chosen: Chosen): void {
  if (!chosen.size) return;
  const runs: [number, number, number][] = [];
  let last: [number, number, number] | undefined;
  paper.seats.forEach((seat, i) => {
    if (!chosen.has(seat.id)) return void (last = undefined);
    const [x, y] = [paper.x[i] as number, paper.y[i] as number];
    if (last && last[1] === y && Math.abs(x - last[2]) < paper.gap * 1.3) last[2] = x;
    else runs.push((last = [x, y, x]));
  });
  const squares = (colour: string, more: number) => {
    context.fillStyle = colour;
    for (const [from, y, to] of runs) context.fillRect(Math.min(from, to) * s + left - size / 2 - more, y * s + top - size / 2 - more, Math.abs(to - from) * s + size + more * 2, size + more * 2);
  };
  const gap = Math.max(1, size * 0.08);
  squares(colours.accent, gap + Math.max(1.5 * density, size * 0.12));
  squares(colours.ground, gap);
}
/** Around chosen areas, above them. */
function outlines({ context, paper, s, left, top, density, colours }: Pen, chosen: Chosen): void {
  context.lineWidth = 2 * density;
  context.strokeStyle = colours.accent;
  for (const one of paper.areas) {
    if (!chosen.has(one.key)) continue;
    const [x, y, right, bottom] = paper.around(one);
    context.strokeRect(x * s + left - 2, y * s + top - 2, (right - x) * s + 4, (bottom - y) * s + 4);
  }
}

function things(pen: Pen, of: Of, heads: boolean): void {
  const { context, paper, s, left, top, size, density, colours } = pen;
  for (const { area, shape, key } of paper.areas) if (shape && of(key)) drawArea(pen, area, shape);
  const [half, numbered]: [number, [number, number, Seat, number][]] = [size / 2, []];
  const spaces: [number, number][] = [];
  paper.byCategory.forEach((seats, category) => {
    const none = category === paper.plan.categories.length;
    const round = none || size >= ROUND_FROM * density;
    context.fillStyle = none ? colours.card : tierOf(pen, category);
    context.beginPath();
    for (const i of seats) {
      const seat = paper.seats[i] as Seat;
      const [x, y] = [(paper.x[i] as number) * s + left, (paper.y[i] as number) * s + top];
      if (!inSight(pen, x, y, size) || !of(seat.id)) continue;
      if (round) context.roundRect(x - half, y - half, size, size, size * 0.2);
      else context.fillRect(x - half, y - half, size, size);
      if (seat.attributes.includes('wheelchair')) spaces.push([x, y]);
      else if (size >= NUMBERS_FROM * density) numbered.push([x, y, seat, category]);
    }
    if (round) context.fill();
    context.lineWidth = density;
    context.strokeStyle = colours.bad;
    if (none) context.stroke();
  });
  // A light face sets them apart from the numbered seats, and the rim keeps the colour of their price.
  context.fillStyle = colours.card;
  for (const [x, y] of spaces) {
    context.fillRect(x - size * 0.4, y - size * 0.4, size * 0.8, size * 0.8);
    drawWheelchair(context, x, y, size * 0.85, colours.ink);
  }
  if (pen.numbers) drawNumbers(pen, numbered);
  if (pen.sold?.size) drawSold(pen, of);
  if (pen.names) drawNames(pen, of, heads);
}

/** The dot sits on a corner, so that the seat's colour and number stay visible. */
function drawSold(pen: Pen, of: Of): void {
  const { context, paper, s, left, top, size, colours, sold } = pen;
  const radius = size * 0.14;
  context.beginPath();
  paper.seats.forEach(({ id }, i) => {
    const [x, y] = [(paper.x[i] as number) * s + left - size * 0.42, (paper.y[i] as number) * s + top - size * 0.42];
    if (!sold?.has(id) || !of(id) || !inSight(pen, x, y, size)) return;
    context.moveTo(x + radius, y);
    context.arc(x, y, radius, 0, Math.PI * 2);
  });
  context.lineWidth = radius;
  context.strokeStyle = colours.card;
  context.stroke();
  context.fillStyle = colours.ink;
  context.fill();
}

function drawNumbers({ context, paper, size, colours }: Pen, seats: [number, number, Seat, number][]): void {
  lettering(context, Math.round(size * 0.55));
  for (const [x, y, { number, attributes }, category] of seats) {
    context.fillStyle = category < 5 && category < paper.plan.categories.length ? (colours.tierInks[category] as string) : colours.ink;
    context.fillText(number, x, y);
    if (!attributes.length || (attributes.length === 1 && attributes[0] === 'aisle')) continue;
    // What is special about it stands at its corner.
    const mark = attributes.includes('companion') ? '+1' : '◩';
    const r = size * 0.24;
    context.fillStyle = colours.card;
    context.fillRect(x + size / 2 - r * 1.4, y - size / 2 - r * 0.6, r * 2, r * 2);
    context.fillStyle = colours.ink;
    lettering(context, Math.round(size * 0.36));
    context.fillText(mark, x + size / 2 - r * 0.4, y - size / 2 + r * 0.4);
    lettering(context, Math.round(size * 0.55));
  }
}

function drawNames(pen: Pen, of: Of, heads: boolean): void {
  const { context, paper, s, left, top, size, density, colours } = pen;
  context.fillStyle = colours.ink2;
  if (size >= NAMES_FROM * density) {
    lettering(context, Math.round(Math.max(10 * density, size * 0.5)));
    for (const { label, first, last, seats } of paper.ends) {
      // Around a table, whose label is on it.
      if (seats > 3 && distance(first, last) < paper.gap * 2) continue;
      const side = last.x < first.x ? -1 : 1;
      for (const [seat, to] of [[first, -side], [last, side]] as const) {
        const [x, y] = [seat.x * s + left, seat.y * s + top];
        if (of(seat.id) && inSight(pen, x, y, 50)) context.fillText(label, x + to * size * 1.15, y);
      }
    }
  }
  if (!heads || paper.heads.length < 2) return;
  lettering(context, 12 * density);
  context.lineWidth = 4 * density;
  context.lineJoin = 'round';
  context.strokeStyle = colours.ground;
  context.fillStyle = colours.ink;
  for (const { name, x, y } of paper.heads) {
    const [px, py] = [x * s + left, (y - paper.gap * 1.1) * s + top];
    context.strokeText(name, px, py);
    context.fillText(name, px, py);
  }
}

function drawArea(pen: Pen, area: Area, shape: Shape): void {
  const { context, paper, s, left, top, density, colours } = pen;
  const [first] = shape.points;
  if (!first) return;
  const at = ([x, y]: readonly [number, number]): [number, number] => [x * s + left, y * s + top];
  context.beginPath();
  if (shape.rx) context.ellipse(...at(first), shape.rx * s, shape.ry * s, 0, 0, Math.PI * 2);
  else shape.points.forEach((point, i) => context[i ? 'lineTo' : 'moveTo'](...at(point)));
  context.closePath();
  const category = paper.plan.categories.findIndex(({ name }) => name === area.category);
  context.lineWidth = density;
  context.strokeStyle = area.capacity && category < 0 ? colours.bad : colours.line;
  if (shape.kind !== 'text') {
    context.fillStyle = colours.card;
    context.fill();
    if (area.capacity && category >= 0) {
      context.globalAlpha = 0.25;
      context.fillStyle = tierOf(pen, category);
      context.fill();
      context.globalAlpha = 1;
    }
    context.stroke();
  }
  const words = area.capacity ? `${area.name}, ${area.capacity}` : shape.text;
  if (!words) return;
  const middle = (k: 0 | 1) => (Math.min(...shape.points.map((p) => p[k])) + Math.max(...shape.points.map((p) => p[k]))) / 2;
  context.fillStyle = colours.ink;
  lettering(context, Math.max(10 * density, Math.min(22 * density, shape.size * s)));
  context.fillText(words, ...at([middle(0), middle(1)]));
}

/** The best seats' point, what is being drawn, and lines that something catches on. */
function overlay({ context, paper, s, left, top, size, density, colours }: Pen, { band, ghost, at: lines }: Besides): void {
  const { canvas } = context;
  const at = ({ x, y }: Point): [number, number] => [x * s + left, y * s + top];
  const [fx, fy] = at(paper.plan.focal);
  const arm = 5 * density;
  const line = (...[x, y, toX, toY]: [number, number, number, number]) => {
    context.moveTo(x, y);
    context.lineTo(toX, toY);
  };
  context.lineWidth = density;
  context.strokeStyle = colours.ink2;
  context.beginPath();
  line(fx - arm, fy, fx + arm, fy);
  line(fx, fy - arm, fx, fy + arm);
  context.stroke();
  context.strokeStyle = colours.accent;
  context.beginPath();
  if (lines?.x !== undefined) line(lines.x * s + left, 0, lines.x * s + left, canvas.height);
  if (lines?.y !== undefined) line(0, lines.y * s + top, canvas.width, lines.y * s + top);
  for (const point of ghost ?? []) context.rect(at(point)[0] - size / 2, at(point)[1] - size / 2, size, size);
  context.stroke();
  if (!band) return;
  const [a, b] = [at(band[0]), at(band[1])];
  context.globalAlpha = 0.12;
  context.fillStyle = colours.accent;
  context.fillRect(...a, b[0] - a[0], b[1] - a[1]);
  context.globalAlpha = 1;
  context.strokeRect(...a, b[0] - a[0], b[1] - a[1]);
}

/** The page's colours as a canvas takes them. */
export function coloursOf(box: HTMLElement): Colours {
  const probe = box.appendChild(document.createElement('i'));
  probe.style.cssText = 'transition: none !important; forced-color-adjust: none';
  const of = (name: string) => {
    probe.style.color = `var(--${name})`;
    return getComputedStyle(probe).color;
  };
  const five = (name: string) => [0, 1, 2, 3, 4].map((i) => of(`${name}-${i}`));
  const found = { ground: of('ground'), card: of('card'), ink: of('ink'), ink2: of('ink-2'), line: of('line'), hair: of('hair'), accent: of('accent'), bad: of('bad'), tiers: five('tier'), tierInks: five('tier-ink') };
  probe.remove();
  return found;
}
