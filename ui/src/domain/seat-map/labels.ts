//! Words on the map: of one size, centred, each on a plate that is readable on whatever is below, none over another.
import type { Palette } from './canvas';
import { roundedRect } from './rounded-rect';

/** Pixels of what is written on sections, and of what is where that is too large. */
export const TEXT = 12;
const SMALL_TEXT = 10;
const FONT = 'system-ui, sans-serif';
/** Of what is called by a name: in the typeface of titles. */
export const NAMES = `Bricolage, ${FONT}`;

/** What is written on a section or an area: its lines, the middle, and how wide it is there. Its first `keep` lines are
    written even without room. */
export type Label = { lines: string[]; x: number; y: number; room: number; keep?: number };
/** Where a label lies: its middle, width and height. */
export type Plate = [number, number, number, number];

/** Text from here on is centred, and so many pixels large. */
export function lettering(context: CanvasRenderingContext2D, size: number, font = FONT): void {
  context.font = `${font === FONT ? 600 : 700} ${size}px ${font}`;
  context.textAlign = 'center';
  context.textBaseline = 'middle';
}

/** Writes on each what there is room for on all, so that they are alike: fewer lines if need be, at last smaller ones. Each
    stands on a plate that is readable on whatever is below; what does not fit even so is left out. */
export function write(context: CanvasRenderingContext2D, palette: Palette, density: number, wanted: Label[], written: Plate[]): Plate[] {
  const labels = wanted.filter(({ lines }) => lines.length);
  lettering(context, TEXT * density);
  const widths = labels.map(({ lines }) => lines.map((line) => context.measureText(line).width));
  const most = Math.max(1, ...labels.map(({ lines }) => lines.length));
  const ways = [...Array.from({ length: most }, (_, k) => [most - k, TEXT] as const), [1, SMALL_TEXT] as const];
  for (const [shown, px] of ways) {
    const size = px * density;
    const plates = [...written];
    const put = labels.flatMap(({ lines: all, x, y, room, keep = 0 }, k) => {
      const lines = all.slice(0, Math.max(shown, keep));
      const [wide, high] = [Math.max(...(widths[k] as number[]).slice(0, lines.length)) * (px / TEXT) + size * (keep > 1 ? 0.2 : 0.7), lines.length * size * 1.25 + size * 0.3];
      const lacksRoom = wide > room * 1.25 || plates.some(([ox, oy, w, h]) => Math.abs(ox - x) * 2 < w + wide && Math.abs(oy - y) * 2 < h + high);
      if (lacksRoom && !(keep && px === SMALL_TEXT)) return [];
      plates.push([x, y, wide, high]);
      return [{ lines, x, y, wide, high, keep }];
    });
    if (put.length < labels.length && px === TEXT) continue;
    lettering(context, size);
    for (const { lines, x, y, wide, high, keep } of put) {
      context.fillStyle = palette.card;
      context.beginPath();
      roundedRect(context, x - wide / 2, y - high / 2, wide, high, 2 * density);
      context.fill();
      lines.forEach((line, k) => {
        context.fillStyle = k && k >= keep ? palette.ink2 : palette.ink;
        context.fillText(line, x, y - high / 2 + size * (0.8 + k * 1.25));
      });
    }
    return plates;
  }
  return written;
}
