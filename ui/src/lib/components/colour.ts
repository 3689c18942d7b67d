//! Colours that others bring, made so dark or light that they can be read on these pages, and what lies on them (WCAG 2.2: 1.4.3 and
//! 1.4.11): an organization's own, and the paper that an event is printed on.

type Rgb = [number, number, number];

/** What colours lie on: the pages' ground by light and by dark (`tokens.css`). */
const GROUNDS = { light: '#fffdfc', dark: '#150e12' } as const;
/** Inks on the colour itself. */
const INKS = ['#ffffff', '#150e12'] as const;
/** Contrast of a control with its ground, and of a text with the control. */
const CONTROL = 3;
const TEXT = 4.5;
const TINTED = 5.6;
/** Steps from the colour to black or white. */
const STEPS = 40;

const read = (hex: string): Rgb => [1, 3, 5].map((at) => Number.parseInt(hex.slice(at, at + 2), 16)) as Rgb;
const write = (rgb: Rgb): string => `#${rgb.map((part) => Math.round(part).toString(16).padStart(2, '0')).join('')}`;

/** Relative luminance, as WCAG defines it. */
function luminance(rgb: Rgb): number {
  const [r, g, b] = rgb.map((part) => (part / 255 <= 0.04045 ? part / 255 / 12.92 : ((part / 255 + 0.055) / 1.055) ** 2.4)) as Rgb;
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

/** Contrast of two colours: 1 to 21. */
export function contrast(a: string, b: string): number {
  const [x, y] = [luminance(read(a)), luminance(read(b))];
  return (Math.max(x, y) + 0.05) / (Math.min(x, y) + 0.05);
}

/** The colour, or the nearest to it towards black or white that is good. */
function nearest(chosen: string, on: keyof typeof GROUNDS, isGood: (colour: string) => boolean): string {
  const from = read(chosen);
  const to = on === 'light' ? 0 : 255;
  for (let step = 0; step < STEPS; step++) {
    const colour = write(from.map((part) => part + ((to - part) * step) / STEPS) as Rgb);
    if (isGood(colour)) return colour;
  }
  return on === 'light' ? '#000000' : '#ffffff';
}
const inkOn = (colour: string) => INKS.find((one) => contrast(colour, one) >= TEXT);

/** The colour as it is shown on light or dark pages, the ink on it, and the colour as text: as near to what was chosen as can be
    read. */
export function readable(chosen: string, on: keyof typeof GROUNDS): { accent: string; ink: string; text: string } {
  const accent = nearest(chosen, on, (colour) => !!inkOn(colour) && contrast(colour, GROUNDS[on]) >= CONTROL);
  // Also on a ground that has some of the colour in it.
  return { accent, ink: inkOn(accent) ?? INKS[0], text: nearest(chosen, on, (colour) => contrast(colour, GROUNDS[on]) >= TINTED) };
}

/** The custom properties that give an organization's colour to `tokens.css`; empty values for the product's own. */
export const accentTokens = (chosen: string | null | undefined): [string, string][] =>
  (['light', 'dark'] as const).flatMap((on) => {
    const { accent, ink, text } = chosen ? readable(chosen, on) : { accent: '', ink: '', text: '' };
    return [[`--accent-${on}`, accent], [`--accent-ink-${on}`, text], [`--on-accent-${on}`, ink]];
  });

/** How strong and how light the paper is by light and by dark: so light, or dark, that the pages' ink can be read on any hue. */
const PAPERS = { light: { most: 0.65, lightness: 0.85 }, dark: { most: 0.5, lightness: 0.13 } } as const;
/** What is duller is grey, and stays so. */
const DULL = 0.08;
/** Mean colours of pictures are duller than the pictures. */
const STRONGER = 2.5;

/** The paper that an event is printed on, in the hue of its poster. */
export function paperOf(mean: string, on: keyof typeof PAPERS): string {
  const rgb = read(mean).map((part) => part / 255) as Rgb;
  const [most, least] = [Math.max(...rgb), Math.min(...rgb)];
  const spread = most - least;
  const strength = spread ? spread / (1 - Math.abs(most + least - 1)) : 0;
  const { most: strongest, lightness } = PAPERS[on];
  const shown = strength < DULL ? strength : Math.min(strength * STRONGER, strongest);
  const swing = shown * Math.min(lightness, 1 - lightness);
  // Each part keeps its place between the least and the most: that is the hue.
  return write(rgb.map((part) => 255 * (lightness + swing * (spread ? (2 * (part - least)) / spread - 1 : 0))) as Rgb);
}
