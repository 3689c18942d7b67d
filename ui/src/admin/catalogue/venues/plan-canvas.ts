// Lets the seat map draw a plan that has no performance: every place is free, and each category is a tier.
import { contrast } from '$lib/components/colour';
import { type Palette, SeatCanvas, type View } from '$domain/seat-map/canvas';
import { GridIndex } from '$domain/seat-map/grid-index';
import { FREE, House, NO_TIER } from '$domain/seat-map/house';
import { paletteOf } from '$domain/seat-map/surface';
import type { Plan } from '$admin/shared/plans/plan';
import { t } from 'texts:base';

export type Mark = 'chosen' | 'odd' | 'wrong';
/** The keys are positions in the plan's `places`. */
export type Marks = ReadonlyMap<number, Mark>;

/** The first categories have the colours that buyers see, and the others have those of the plan. */
const THEME_COLOURS = 5;
const MARK_RADIUS_MIN = 4;
/** A file may have a seat far from all others, and the index must stay small even then. */
const INDEX_CELLS_ACROSS_MAX = 500;

const hexOrGrey = (colour: string) => (/^#[0-9a-f]{6}$/i.test(colour) ? colour : '#7f7f7f');
const inkOn = (colour: string) => (contrast(colour, '#ffffff') >= contrast(colour, '#000000') ? '#fff' : '#000');

export const categoryColour = (category: number, own: string): string =>
  category < THEME_COLOURS ? `var(--tier-${category})` : hexOrGrey(own);

function houseOf(plan: Plan): House {
  const tiers = plan.categories
    .slice(0, NO_TIER)
    .map(({ name }) => ({ id: name, name, categories: [name], from: undefined, types: [] }));
  const runs = plan.rows.map(({ first, len }) => [first, len]);
  const house = new House({ ...plan, runs }, tiers, { price_tiers: tiers }, { keepsPositions: true });
  house.states.fill(FREE);
  house.areaFree.set(plan.areas.map(({ capacity }) => capacity));
  return house;
}

/** Calls `listener` when the device or the page switches between light and dark. Returns a function that stops it. */
export function onThemeChange(listener: () => void): () => void {
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const observer = new MutationObserver(listener);
  dark.addEventListener('change', listener);
  observer.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  return () => {
    dark.removeEventListener('change', listener);
    observer.disconnect();
  };
}

export class PlanCanvas {
  readonly house: House;
  readonly index: GridIndex;
  readonly #canvas: SeatCanvas;
  readonly #chosen = new Set<number>();
  #marks: Marks = new Map();
  #palette: Palette;

  constructor(
    private readonly element: HTMLCanvasElement,
    private readonly plan: Plan,
    { wordless = false } = {},
  ) {
    this.house = houseOf(plan);
    const { x, y, bounds, pitch } = this.house;
    const extent = Math.max(bounds[2] - bounds[0], bounds[3] - bounds[1]);
    this.index = new GridIndex(x, y, bounds, Math.max(pitch * 2, extent / INDEX_CELLS_ACROSS_MAX));
    this.#palette = this.#readPalette();
    this.#canvas = new SeatCanvas(element, this.house, this.index, this.#palette, {
      everySeat: true,
      wordless,
      mine: this.#chosen,
      focused: -1,
      shows: () => true,
      sectionLabel: () => [],
      areaLabel: (area) => (wordless ? [] : [plan.areas[area]?.name ?? '', String(plan.areas[area]?.capacity)]),
      stage: () => t('stage'),
    });
  }

  /** Sets the marked seats, and reads the page's colours again. */
  restyle(marks = this.#marks): void {
    this.#marks = marks;
    this.#chosen.clear();
    for (const [seat, mark] of marks) if (mark === 'chosen') this.#chosen.add(seat);
    this.#palette = this.#readPalette();
    this.#canvas.redraw(this.#palette);
  }

  draw(view: View, isMoving = false): void {
    this.#canvas.resize(this.element.clientWidth, this.element.clientHeight, devicePixelRatio);
    this.#canvas.refresh();
    this.#canvas.draw(view, isMoving);
    this.#drawFindings(view);
    this.element.dataset.drawn = String(this.house.count);
  }

  #readPalette(): Palette {
    const palette = paletteOf(this.element.parentElement as HTMLElement);
    for (const { color } of this.plan.categories.slice(THEME_COLOURS, NO_TIER)) {
      const own = hexOrGrey(color);
      palette.tiers.push(own);
      palette.faded.push(`${own}44`);
      palette.tierInks.push(inkOn(own));
    }
    if (!this.#marks.size) return palette;
    // The other seats fade, so that the marked ones stand out.
    return { ...palette, tiers: palette.faded, tierInks: palette.tierInks.map(() => palette.ink2) };
  }

  /** A wrong seat has a cross, so that colour is not all that tells it from an odd one. */
  #drawFindings({ scale, x, y }: View): void {
    const context = this.element.getContext('2d') as CanvasRenderingContext2D;
    const density = this.element.width / this.element.clientWidth;
    const radius = Math.max(MARK_RADIUS_MIN, this.house.seat * scale * 0.6) * density;
    const disc = new Path2D('M-1 0a1 1 0 0 0 2 0a1 1 0 0 0-2 0');
    const cross = new Path2D('M-.4-.4l.8.8m0-.8l-.8.8');
    context.strokeStyle = this.#palette.ground;
    context.lineWidth = 0.25;
    for (const [seat, mark] of this.#marks) {
      const place = this.plan.places[seat];
      if (!place || mark === 'chosen') continue;
      context.setTransform(radius, 0, 0, radius, (place.x * scale + x) * density, (place.y * scale + y) * density);
      context.fillStyle = mark === 'wrong' ? this.#palette.bad : this.#palette.warn;
      context.fill(disc);
      if (mark === 'wrong') context.stroke(cross);
    }
    context.resetTransform();
  }
}
