//! What is drawn on top of the plan at every scale: the name of the stage and the chosen seats.
import type { Palette } from './canvas';
import type { Shape } from './house';
import { lettering, NAMES } from './labels';
import { roundedRect } from './rounded-rect';

type Context = CanvasRenderingContext2D;
export type Point = [number, number];

/** Plans have no type for the stage: it is the shape that is labelled as one. */
export const isStage = ({ kind, text }: Shape): boolean =>
  kind !== 'text' && /stage|screen|bühne|leinwand|sahne|perde/i.test(text);

/** Left, top, right and bottom of some points. */
export function boxOf(points: Point[]): [number, number, number, number] {
  const box: [number, number, number, number] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const [x, y] of points) {
    [box[0], box[1]] = [Math.min(box[0], x), Math.min(box[1], y)];
    [box[2], box[3]] = [Math.max(box[2], x), Math.max(box[3], y)];
  }
  return box;
}

/** Text of `size` pixels on a rounded plate, centred on the origin. */
function plate(context: Context, text: string, size: number, fill: string, ink: string): void {
  const width = context.measureText(text).width + size;
  context.fillStyle = fill;
  context.beginPath();
  roundedRect(context, -width / 2, -size * 0.7, width, size * 1.4, size * 0.4);
  context.fill();
  context.fillStyle = ink;
  context.fillText(text, 0, 0);
}

/** Moves a middle so that `half` on each side of it lies between 0 and `room`. */
const within = (middle: number, half: number, room: number) => Math.max(half, Math.min(room - half, middle));

/** The name runs along the stage's longer side. Where the stage is too small for it, its plate enlarges the stage. */
export function drawStageName(context: Context, palette: Palette, density: number, text: string, outline: Point[]) {
  const [left, top, right, bottom] = boxOf(outline);
  const { width, height } = context.canvas;
  if (right < 0 || bottom < 0 || left > width || top > height) return;
  const depth = Math.min(right - left, bottom - top);
  const size = Math.max(11 * density, Math.min(24 * density, depth * 0.5));
  const isUpright = bottom - top > (right - left) * 1.5;
  // An upright stage grows away from the middle of the plan, where the audience is.
  const growth = isUpright ? Math.max(0, size * 1.4 - depth) / 2 : 0;
  lettering(context, size, NAMES);
  const along = context.measureText(text).width / 2 + size;
  const [halfWidth, halfHeight] = isUpright ? [size * 0.7, along] : [along, size * 0.7];
  // While any of the stage is in view, all of its name is.
  context.translate(
    within((left + right) / 2 + Math.sign(left - width / 2) * growth, halfWidth, width),
    within((top + bottom) / 2, halfHeight, height),
  );
  if (isUpright) context.rotate(-Math.PI / 2);
  plate(context, text, size, palette.stage, '#fff');
  context.resetTransform();
}

/** Chosen seats differ in shape: circles with a tick and a ring, never too small to find. */
export function drawChosen(context: Context, palette: Palette, density: number, seats: Point[], size: number): void {
  const radius = Math.max(size * 0.56, 4 * density);
  const ring = Math.max(density, radius * 0.16);
  [palette.chosen, palette.ground, palette.chosen].forEach((colour, layer) => {
    const r = radius + ring * (2 - layer);
    context.fillStyle = colour;
    context.beginPath();
    for (const [x, y] of seats) {
      context.moveTo(x + r, y);
      context.arc(x, y, r, 0, Math.PI * 2);
    }
    context.fill();
  });
  context.strokeStyle = palette.ground;
  context.lineWidth = radius * 0.26;
  context.lineCap = context.lineJoin = 'round';
  context.beginPath();
  for (const [x, y] of seats) {
    context.moveTo(x - radius * 0.46, y);
    context.lineTo(x - radius * 0.14, y + radius * 0.34);
    context.lineTo(x + radius * 0.46, y - radius * 0.3);
  }
  context.stroke();
}

/** Names the chosen seats below the lowest of them, or above it at the edge of the canvas. */
export function drawChosenLabel(context: Context, palette: Palette, density: number, seats: Point[], text: string) {
  const { width, height } = context.canvas;
  const row = seats.filter(([x, y]) => x > 0 && x < width && y > 0 && y < height);
  if (!row.length) return;
  const [left, top, right, bottom] = boxOf(row);
  const [size, gap] = [13 * density, 26 * density];
  lettering(context, size);
  const half = context.measureText(text).width / 2 + size;
  const x = within((left + right) / 2, half, width);
  context.translate(x, bottom + gap + size < height ? bottom + gap : top - gap);
  plate(context, text, size, palette.chosen, palette.ground);
  context.resetTransform();
}
