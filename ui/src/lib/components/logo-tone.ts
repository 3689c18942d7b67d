// Whether a logo with a transparent background can be seen on a colour.
import { contrast } from './colour';

/** A plain logo has no detail within its shapes, so it can still be read when it is drawn in one colour. */
export type Tone = { isPlain: boolean; showsOn: (ground: string) => boolean };

const SIZE = 160;
const CONTRAST_MIN = 2.5;
/** Neighbouring pixels with this contrast are a detail. */
const DETAIL = 1.3;

/** `pixels` are RGBA. The result is `undefined` for a picture that brings its own background. */
export function toneOf(pixels: ArrayLike<number>, width: number): Tone | undefined {
  const count = pixels.length / 4;
  const isOpaque = (n: number) => (pixels[n * 4 + 3] ?? 0) > 127;
  const colourOf = (n: number) =>
    `#${[0, 1, 2].map((part) => pixels[n * 4 + part]?.toString(16).padStart(2, '0')).join('')}`;
  const opaque = Array.from({ length: count }, (_, n) => n).filter(isOpaque);
  if (!opaque.length || opaque.length > count * 0.9) return undefined;
  // Only the outline meets the page.
  const outline = opaque.filter((n) => ![n - 1, n + 1, n - width, n + width].every(isOpaque)).map(colourOf);
  const details = opaque.filter((n) => isOpaque(n + 1) && contrast(colourOf(n), colourOf(n + 1)) > DETAIL);
  return {
    isPlain: details.length <= opaque.length * 0.005,
    // A small part, such as an ornament, may be faint.
    showsOn: (ground) =>
      outline.filter((colour) => contrast(colour, ground) < CONTRAST_MIN).length <= outline.length * 0.2,
  };
}

export function measure(logo: HTMLImageElement): Tone | undefined {
  const scale = SIZE / Math.max(logo.naturalWidth, logo.naturalHeight);
  const [width, height] = [Math.ceil(logo.naturalWidth * scale), Math.ceil(logo.naturalHeight * scale)];
  const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d');
  context?.drawImage(logo, 0, 0, width, height);
  return context ? toneOf(context.getImageData(0, 0, width, height).data, width) : undefined;
}
