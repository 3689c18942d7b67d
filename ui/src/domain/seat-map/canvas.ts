//! Draws the house on a canvas, with as much detail as there is room for: sections, then dots from a picture made before,
//! then seats in view, then their numbers; and the stage and the names of sections. What did not move is not drawn again, but for
//! seats that changed. Colour is the price, form is the state: seats that are gone are small. Deliberately not here: pointers and the
//! camera (see `camera`), words.
import type { GridIndex } from './grid-index';
import { drawChosen, drawChosenLabel, drawStageName, isStage, type Point } from './highlights';
import { BLOCKED, COMPANION, HELD, type House, NO_TIER, SOLD, type Shape, WHEELCHAIR } from './house';
import { type Label, lettering, NAMES, type Plate, TEXT, write } from './labels';
import { roundedRect } from './rounded-rect';
import { drawWheelchair } from './wheelchair-symbol';

export type View = { scale: number; x: number; y: number };
/** What the map is drawn with: read from the page's own tokens. */
export type Palette = { ground: string; card: string; ink: string; ink2: string; line: string; hair: string; sold: string; focus: string; warn: string; bad: string; stage: string; chosen: string; tiers: string[]; faded: string[]; tierInks: string[] };
/** What the map needs to know besides the house. */
export type Marks = {
  mine: ReadonlySet<number>;
  focused: number;
  shows(tier: number, attributes: number): boolean;
  sectionLabel(section: number): string[];
  areaLabel(area: number): string[];
  /** Names the chosen seats while they are too small to show numbers. */
  chosenLabel?(): string;
  /** How many places are chosen in a standing area. */
  chosenIn?(area: number): number;
  /** What the stage is called. */
  stage(): string;
  /** Never more than sections: the small map in the corner. */
  outlines?: boolean;
  /** Draws single seats however small they are, so that each has its own colour, and names rows and seats sooner. */
  everySeat?: boolean;
  /** Leaves out the names of the stage, of shapes, of sections and of rows. */
  wordless?: boolean;
};

/** Pixels of a seat below which sections are drawn (in a house with many of them earlier), dots, and from which names of rows and
    numbers are. */
const SECTIONS_BELOW = 3;
const [MANY, MANY_BELOW] = [12, 6];
const DOTS_BELOW = 7;
const ROWS_FROM = 11;
const NUMBERS_FROM = 22;
/** The same two with `everySeat`. */
const [ROWS_SOONER, NUMBERS_SOONER] = [9, 18];
/** Shares of a seat: one that is sold, and one that somebody is buying. */
const [GONE, GOING] = [0.36, 0.5];
/** Pixels of a picture of all dots, at most. */
const PICTURE_MAX = 3072;
/** There are two, for a distant and a nearer view. The one that is not needed yet is made so long after the other, in ms: the
    larger takes ten times as long. */
const OTHER_AFTER_MS = 300;
/** How a seat is drawn: one of these. From `TIERS` on there is a kind for each of the palette's tiers, then for each faded one. */
const [PALE, TAKEN, NEVER, TIERS] = [0, 1, 2, 3];

type Picture = { canvas: HTMLCanvasElement; context: CanvasRenderingContext2D; scale: number; dot: number };

export class SeatCanvas {
  private readonly context: CanvasRenderingContext2D;
  private width = 0;
  private height = 0;
  private density = 1;
  private pictures: Picture[] = [];
  private readonly changed = new Set<number>();
  private readonly buckets: number[][];
  private readonly seen: number[] = [];
  /** The chosen seats as they were last drawn. */
  private chosen: ReadonlySet<number> = new Set();
  private last = '';
  private view: View = { scale: 1, x: 0, y: 0 };
  private whole = true;
  /** Labels drawn so far, so that none covers another. */
  private plates: Plate[] = [];

  constructor(readonly element: HTMLCanvasElement, private readonly house: House, private readonly index: GridIndex, private palette: Palette, private readonly marks: Marks) {
    this.context = element.getContext('2d', { alpha: false }) as CanvasRenderingContext2D;
    this.buckets = Array.from({ length: TIERS + palette.tiers.length * 2 }, () => []);
  }

  /** Sets the size in CSS pixels, and how many pixels of the screen one of them is: two at most. */
  resize(width: number, height: number, density: number): void {
    const d = Math.min(2, density);
    if (width === this.width && height === this.height && d === this.density) return;
    [this.width, this.height, this.density] = [width, height, d];
    this.element.width = Math.round(width * d);
    this.element.height = Math.round(height * d);
    this.redraw();
    this.pictures = [];
  }

  /** All must be drawn anew: colours, the filter, or everything has changed. */
  redraw(palette?: Palette): void {
    if (palette) this.palette = palette;
    this.whole = true;
    this.pictures = [];
  }

  /** All must be drawn anew, but the picture of the dots is still right: labels changed. */
  refresh(): void {
    this.whole = true;
  }

  /** A seat has changed. */
  touch(seat: number): void {
    this.changed.add(seat);
  }

  private kind(i: number): number {
    const { house } = this;
    const [state, tier] = [house.states[i], house.tier[i] as number];
    if (state === BLOCKED || tier === NO_TIER) return NEVER;
    if (state === SOLD) return TAKEN;
    if (state === HELD) return PALE;
    const colours = this.palette.tiers.length;
    return TIERS + Math.min(tier, colours - 1) + (this.marks.shows(tier, house.attributes[i] as number) ? 0 : colours);
  }

  private fill(kind: number): string {
    const { palette } = this;
    if (kind < TIERS) return kind === NEVER ? palette.hair : palette.sold;
    return palette.tiers[kind - TIERS] ?? (palette.faded[kind - TIERS - palette.tiers.length] as string);
  }
  /** What is drawn below and beside the seats. */
  private get shapes(): Shape[] {
    const { decoration, stage } = this.house;
    return stage ? [...decoration, { ...stage, text: this.marks.stage() }] : decoration;
  }

  private isStage(shape: Shape): boolean {
    return shape.points === this.house.stage?.points || isStage(shape);
  }

  private sort(seats: Iterable<number>): void {
    for (const bucket of this.buckets) bucket.length = 0;
    for (const i of seats) this.buckets[this.kind(i)]?.push(i);
  }

  /** A picture of the whole house. */
  private picture(scale: number): Picture {
    const [left, top, right, bottom] = this.house.bounds;
    const canvas = document.createElement('canvas');
    canvas.width = Math.ceil((right - left) * scale);
    canvas.height = Math.ceil((bottom - top) * scale);
    const context = canvas.getContext('2d', { alpha: false }) as CanvasRenderingContext2D;
    const picture = { canvas, context, scale, dot: Math.max(1, Math.round(this.house.pitch * 0.72 * scale)) };
    context.fillStyle = this.palette.ground;
    context.fillRect(0, 0, canvas.width, canvas.height);
    for (const shape of this.shapes) this.shape(context, shape, scale, -left * scale, -top * scale);
    this.allDots(picture);
    return picture;
  }

  /** Where a seat's dot begins in a picture, in whole pixels. */
  private corner(i: number, { scale }: Picture, dot: number): [number, number] {
    const [left, top] = this.house.bounds;
    return [Math.round(((this.house.x[i] as number) - left) * scale - dot / 2), Math.round(((this.house.y[i] as number) - top) * scale - dot / 2)];
  }
  /** How large it is: what is gone is small. */
  private dot(kind: number, { dot }: Picture): number {
    return kind === TAKEN || kind === PALE || kind === NEVER ? Math.max(1, Math.round(dot * GONE)) : dot;
  }

  /** Written as pixels: 60,000 rectangles take several times as long. */
  private allDots(picture: Picture): void {
    const layer = document.createElement('canvas');
    const { width, height } = Object.assign(layer, { width: picture.canvas.width, height: picture.canvas.height });
    const context = layer.getContext('2d') as CanvasRenderingContext2D;
    // A canvas gives every colour back as `#rrggbb`; its pixels are red, green, blue, alpha.
    const colours = this.buckets.map((_, kind) => {
      context.fillStyle = this.fill(kind);
      const rgb = Number.parseInt(String(context.fillStyle).slice(1), 16);
      return new Uint32Array(Uint8Array.of(rgb >> 16, rgb >> 8, rgb, 255).buffer)[0] as number;
    });
    const image = context.createImageData(width, height);
    const pixels = new Uint32Array(image.data.buffer);
    for (let i = 0; i < this.house.count; i++) {
      const kind = this.kind(i);
      const [colour, dot] = [colours[kind] as number, this.dot(kind, picture)];
      const [x, y] = this.corner(i, picture, dot);
      const [right, bottom] = [Math.min(width, x + dot), Math.min(height, y + dot)];
      for (let py = Math.max(0, y); py < bottom; py++) for (let px = Math.max(0, x); px < right; px++) pixels[py * width + px] = colour;
    }
    context.putImageData(image, 0, 0);
    picture.context.drawImage(layer, 0, 0);
  }

  private dots(picture: Picture, seats: Iterable<number>): void {
    for (const i of seats) {
      const kind = this.kind(i);
      for (const [colour, dot] of [[this.palette.ground, picture.dot], [this.fill(kind), this.dot(kind, picture)]] as const) {
        picture.context.fillStyle = colour;
        picture.context.fillRect(...this.corner(i, picture, dot), dot, dot);
      }
    }
  }

  private shape(context: CanvasRenderingContext2D, shape: Shape, scale: number, dx: number, dy: number): void {
    context.beginPath();
    const [first] = shape.points;
    if (!first) return;
    if (shape.rx) context.ellipse(first[0] * scale + dx, first[1] * scale + dy, shape.rx * scale, shape.ry * scale, 0, 0, Math.PI * 2);
    else shape.points.forEach(([x, y], k) => context[k ? 'lineTo' : 'moveTo'](x * scale + dx, y * scale + dy));
    context.closePath();
    const stage = this.isStage(shape);
    if (shape.kind !== 'text') {
      context.fillStyle = stage ? this.palette.stage : this.palette.card;
      context.fill();
    }
    if (shape.text && !stage && !this.marks.wordless) {
      const middle = (k: 0 | 1) => (Math.min(...shape.points.map((p) => p[k])) + Math.max(...shape.points.map((p) => p[k]))) / 2;
      context.fillStyle = this.palette.ink;
      lettering(context, Math.max(TEXT * this.density, Math.min(22 * this.density, shape.size * scale)), NAMES);
      if (shape.kind === 'text' || context.measureText(shape.text).width < this.room(shape.points, scale) + shape.rx * 2 * scale) context.fillText(shape.text, middle(0) * scale + dx, middle(1) * scale + dy);
    }
  }

  private seats(scale: number, dx: number, dy: number, moving: boolean): void {
    const { context, house, palette } = this;
    const size = Math.max(1, house.seat * scale);
    const [half, round] = [size / 2, !moving && size >= DOTS_BELOW];
    const px = (i: number) => (house.x[i] as number) * scale + dx;
    const py = (i: number) => (house.y[i] as number) * scale + dy;
    this.buckets.forEach((bucket, kind) => {
      if (!bucket.length) return;
      context.fillStyle = this.fill(kind);
      const isGone = kind === TAKEN || kind === PALE || kind === NEVER;
      const part = isGone ? half * (kind === PALE ? GOING : GONE) : half;
      if (!round) {
        for (const i of bucket) context.fillRect(px(i) - part, py(i) - part, part * 2, part * 2);
        return;
      }
      context.beginPath();
      for (const i of bucket) {
        const [x, y] = [px(i), py(i)];
        if (kind === NEVER) context.rect(x - part, y - 0.5 * this.density, part * 2, this.density);
        else if (isGone) {
          context.moveTo(x + part, y);
          context.arc(x, y, part, 0, Math.PI * 2);
        } else this.square(i, x, y, size);
      }
      if (kind === PALE) {
        context.strokeStyle = palette.line;
        context.lineWidth = Math.max(1, size * 0.09);
        context.stroke();
      } else context.fill();
    });
    palette.tierInks.forEach((ink, tier) => {
      for (const i of this.buckets[TIERS + tier] ?? []) if ((this.house.attributes[i] as number) & WHEELCHAIR) drawWheelchair(context, px(i), py(i), size, ink);
    });
    if (!round) return;
    if (size >= (this.marks.everySeat ? NUMBERS_SOONER : NUMBERS_FROM) * this.density) this.numbers(px, py, size);
  }

  /** The chosen seats and the one in focus. They reach over their neighbours, so they are drawn last. */
  private highlights(scale: number, dx: number, dy: number): void {
    const { context, house, palette, density, marks } = this;
    const size = house.seat * scale;
    const at = (i: number): Point => [(house.x[i] as number) * scale + dx, (house.y[i] as number) * scale + dy];
    const seats = [...this.chosen].map(at);
    drawChosen(context, palette, density, seats, size);
    const label = size < NUMBERS_FROM * density && marks.chosenLabel?.();
    if (label) drawChosenLabel(context, palette, density, seats, label);
    if (marks.focused < 0) return;
    const [[x, y], half] = [at(marks.focused), size * 0.6 + 3];
    context.strokeStyle = palette.focus;
    context.lineWidth = 3 * density;
    context.beginPath();
    roundedRect(context, x - half, y - half, half * 2, half * 2, size * 0.3);
    context.stroke();
  }

  /** Adds a seat to the path, turned with its row. */
  private square(i: number, x: number, y: number, size: number): void {
    const { context, house } = this;
    const turned = house.turned[i] as number;
    if (!turned) return roundedRect(context, x - size / 2, y - size / 2, size, size, size * 0.3);
    const [cos, sin] = [Math.cos(turned), Math.sin(turned)];
    context.setTransform(cos, sin, -sin, cos, x, y);
    roundedRect(context, -size / 2, -size / 2, size, size, size * 0.3);
    context.resetTransform();
  }

  private numbers(px: (i: number) => number, py: (i: number) => number, size: number): void {
    const { context, house, palette } = this;
    lettering(context, Math.round(size * 0.42));
    for (const [tier, ink] of palette.tierInks.entries()) {
      context.fillStyle = ink;
      for (const i of this.buckets[TIERS + tier] as number[]) {
        const a = house.attributes[i] as number;
        if (!(a & WHEELCHAIR)) context.fillText(a & COMPANION ? '+1' : (house.numbers[i] as string), px(i), py(i));
      }
    }
  }

  /** What rows are called, at both ends of each. */
  private rowNames(scale: number, dx: number, dy: number): void {
    const { context, house, element } = this;
    const size = house.seat * scale;
    lettering(context, Math.round(Math.max(10 * this.density, size * 0.4)));
    context.fillStyle = this.palette.ink2;
    for (const row of house.sections.flatMap((section) => section.rows)) {
      for (const [end, side] of [[row.seats[0], -1], [row.seats[row.seats.length - 1], 1]] as const) {
        if (end === undefined) continue;
        const [x, y] = [(house.x[end] as number) * scale + dx + side * size * 1.05, (house.y[end] as number) * scale + dy];
        if (x > -size && x < element.width + size && y > -size && y < element.height + size) context.fillText(row.label, x, y);
      }
    }
  }

  /** What sections are called, in front of each; clear of the seats behind the words. */
  private names(scale: number, dx: number, dy: number): void {
    const { context, house, element, palette } = this;
    const seated = house.sections.filter((section) => section.seats.length);
    if (seated.length < 2) return;
    lettering(context, Math.max(13, Math.min(22, house.pitch * scale * 0.75 / this.density)) * this.density, NAMES);
    context.lineJoin = 'round';
    context.lineWidth = 5 * this.density;
    context.strokeStyle = palette.ground;
    context.fillStyle = palette.ink;
    for (const { head, short, hull } of seated) {
      const half = context.measureText(short).width / 2;
      if (half > this.room(hull, scale) && seated.length > MANY) continue;
      const [x, y] = [head[0] * scale + dx, head[1] * scale + dy];
      if (x < -half || x > element.width + half || y < 0 || y > element.height) continue;
      // At the edge of the window it is moved, not cut.
      const at = Math.max(half + 4, Math.min(element.width - half - 4, x));
      context.strokeText(short, at, y);
      context.fillText(short, at, y);
    }
  }

  private sections(scale: number, dx: number, dy: number): void {
    const { context, house, palette } = this;
    for (const section of house.sections) {
      if (section.hull.length < 3) continue;
      const free = house.freeInSection[section.index] as number;
      const dearest = section.tiers.find((tier) => this.marks.shows(tier, WHEELCHAIR)) ?? section.tiers[0];
      context.beginPath();
      section.hull.forEach(([x, y], k) => context[k ? 'lineTo' : 'moveTo'](x * scale + dx, y * scale + dy));
      context.closePath();
      const isFiltered = !free && section.seats.some((i) => house.isFree(i));
      context.fillStyle = (isFiltered && palette.faded[Math.min(dearest ?? 0, 4)]) || palette.sold;
      context.fill();
      if (free > 0 && dearest !== undefined) {
        // The fuller the colour the more is free; never so pale that it looks sold.
        context.globalAlpha = 0.45 + (0.55 * free) / section.seats.length;
        context.fillStyle = palette.tiers[Math.min(dearest, 4)] as string;
        context.fill();
        context.globalAlpha = 1;
      }
      context.strokeStyle = palette.ground;
      context.lineWidth = 2 * this.density;
      context.stroke();
    }
    this.put(house.sections.filter(({ hull }) => hull.length >= 3).map(({ index, center: [x, y], hull }) => (
      { lines: this.marks.sectionLabel(index), x: x * scale + dx, y: y * scale + dy, room: this.room(hull, scale) }
    )));
  }

  private room(points: [number, number][], scale: number): number {
    const xs = points.map((p) => p[0]);
    return (Math.max(...xs) - Math.min(...xs)) * scale;
  }

  private put(labels: Label[]): void {
    this.plates = write(this.context, this.palette, this.density, labels, this.plates);
  }

  private areas(scale: number, dx: number, dy: number): void {
    const { context, house, palette } = this;
    const labels: Label[] = [];
    for (const area of house.areas) {
      const { shape } = area;
      if (!shape) continue;
      this.shape(context, { ...shape, text: '' }, scale, dx, dy);
      const chosen = this.marks.chosenIn?.(area.index);
      const colours = this.marks.shows(area.tier, 0) ? palette.tiers : palette.faded;
      context.fillStyle = chosen ? palette.chosen : (house.areaFree[area.index] && colours[Math.min(area.tier, colours.length - 1)]) || palette.sold;
      context.fill();
      const [[x, y], room] = [area.center, shape.rx ? shape.rx * 2 * scale : this.room(shape.points, scale)];
      const [name = '', ...more] = this.marks.areaLabel(area.index);
      // An area is always named: where it is narrow, with a word on each line.
      lettering(context, TEXT * this.density);
      const lines = context.measureText(name).width < room ? [name] : name.split(' ');
      if (name) labels.push({ lines: [...lines, ...(chosen ? [`✓ ${chosen}`] : more)], x: x * scale + dx, y: y * scale + dy, room, keep: lines.length });
    }
    this.put(labels);
  }

  /** Pixels of a seat in a view. */
  seatSize(view: View): number {
    return this.house.seat * view.scale;
  }

  /** Draws what has changed; while a gesture runs, plain squares. */
  draw(view: View, moving: boolean): void {
    this.view = view;
    const { context, house, element } = this;
    const scale = view.scale * this.density;
    const [dx, dy] = [Math.round(view.x * this.density), Math.round(view.y * this.density)];
    const key = `${scale} ${dx} ${dy} ${moving}`;
    const size = this.seatSize(view);
    const below = house.sections.length < MANY ? SECTIONS_BELOW : MANY_BELOW;
    const level = this.marks.everySeat ? 2 : this.marks.outlines || (size < below && house.sections.length > 1) ? 0 : size < DOTS_BELOW ? 1 : 2;
    // Before anything is known of the seats there is nothing worth a picture.
    const first = level === 1 && !this.pictures.length && house.known;
    if (first) this.makePictures(scale);
    else if (this.changed.size) for (const picture of this.pictures) this.dots(picture, this.changed);
    const { mine } = this.marks;
    const hasChosen = mine.size !== this.chosen.size || [...mine].some((i) => !this.chosen.has(i));
    if (hasChosen) this.chosen = new Set(mine);
    const moved = first || hasChosen || this.whole || key !== this.last;
    this.last = key;
    const margin = house.pitch * 2;
    const [left, top, right, bottom] = [-dx / scale - margin, -dy / scale - margin, (element.width - dx) / scale + margin, (element.height - dy) / scale + margin];
    if (moved) {
      this.plates = [];
      context.fillStyle = this.palette.ground;
      context.fillRect(0, 0, element.width, element.height);
      if (level === 1 && this.pictures.length) this.blit(scale, dx, dy);
      else for (const shape of this.shapes) this.shape(context, shape, scale, dx, dy);
      this.areas(scale, dx, dy);
      if (level === 0) this.sections(scale, dx, dy);
      if (level === 2) {
        this.index.within(left, top, right, bottom, this.seen);
        this.sort(this.seen);
        this.seats(scale, dx, dy, moving);
        if (!moving && size >= (this.marks.everySeat ? ROWS_SOONER : ROWS_FROM) && !this.marks.wordless) this.rowNames(scale, dx, dy);
      }
      if (level && !this.marks.wordless) this.names(scale, dx, dy);
      for (const { text, points, rx, ry } of this.marks.outlines || this.marks.wordless ? [] : this.shapes.filter((shape) => this.isStage(shape))) {
        drawStageName(context, this.palette, this.density, text, points.flatMap(([x, y]) => [-1, 1].map((side): Point => [(x + side * rx) * scale + dx, (y + side * ry) * scale + dy])));
      }
    } else if (this.changed.size && level > 0) {
      this.seen.length = 0;
      for (const i of this.changed) {
        const [x, y] = [house.x[i] as number, house.y[i] as number];
        if (x > left && x < right && y > top && y < bottom) this.seen.push(i);
      }
      context.fillStyle = this.palette.ground;
      context.beginPath();
      const box = house.seat * scale + 3;
      for (const i of this.seen) {
        const [x, y] = [(house.x[i] as number) * scale + dx, (house.y[i] as number) * scale + dy];
        if (level === 1) context.rect(x - box / 2, y - box / 2, box, box);
        else this.square(i, x, y, box);
      }
      context.fill();
      this.sort(this.seen);
      this.seats(scale, dx, dy, moving || level === 1);
    }
    if (moved || this.changed.size) this.highlights(scale, dx, dy);
    this.changed.clear();
    this.whole = false;
  }

  private makePictures(wanted: number): void {
    const [left, top, right, bottom] = this.house.bounds;
    const most = PICTURE_MAX / Math.max(right - left, bottom - top);
    const [small, large] = [SECTIONS_BELOW * 1.3, DOTS_BELOW].map((px) => Math.min(most, (px * this.density) / this.house.seat)) as [number, number];
    const near = wanted > small;
    const first = this.picture(near ? large : small);
    this.pictures = [first];
    if (small >= large) return;
    setTimeout(() => {
      // Unless all has to be drawn anew since.
      if (this.pictures[0] !== first) return;
      this.pictures = near ? [this.picture(small), first] : [first, this.picture(large)];
      // Whoever went nearer meanwhile sees the small one enlarged.
      this.refresh();
      this.draw(this.view, false);
    }, OTHER_AFTER_MS);
  }

  private blit(scale: number, dx: number, dy: number): void {
    const picture = this.pictures.find((p) => p.scale >= scale) ?? this.pictures[this.pictures.length - 1];
    if (!picture) return;
    const [left, top] = this.house.bounds;
    const k = scale / picture.scale;
    const [sx, sy] = [Math.max(0, -(left * scale + dx) / k), Math.max(0, -(top * scale + dy) / k)];
    const [sw, sh] = [Math.min(picture.canvas.width - sx, this.element.width / k + 1), Math.min(picture.canvas.height - sy, this.element.height / k + 1)];
    if (sw <= 0 || sh <= 0) return;
    this.context.imageSmoothingEnabled = k < 1;
    this.context.drawImage(picture.canvas, sx, sy, sw, sh, left * scale + dx + sx * k, top * scale + dy + sy * k, sw * k, sh * k);
  }
}
