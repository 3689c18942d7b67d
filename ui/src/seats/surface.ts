//! What the seat map of the pages and that of the widget share: colours, labels, where the view begins and what a tap means.
import { money } from '../i18n/format';
import { say } from '../i18n/words.svelte';
import type { Camera } from './camera';
import type { Palette } from './canvas';
import type { Area, House, Section } from './house';

/** Larger houses begin with all their sections, also on a phone. */
const BEGIN_NEAR_MAX = 3_000;

/** The colours that apply inside an element. */
export function paletteOf(box: HTMLElement): Palette {
  // As a colour that the canvas takes, whatever it is made of; at once, and not in forced colours, which would all be one.
  const probe = box.appendChild(document.createElement('i'));
  probe.style.cssText = 'transition: none !important; forced-color-adjust: none';
  const of = (name: string) => {
    probe.style.color = `var(--${name})`;
    return getComputedStyle(probe).color;
  };
  const five = (name: string) => [0, 1, 2, 3, 4].map((i) => of(`${name}-${i}`));
  const found = { ground: of('hall'), card: of('card'), ink: of('ink'), ink2: of('ink-2'), line: of('line'), hair: of('hair'), sold: of('sold'), focus: of('focus'), tiers: five('tier'), tierInks: five('tier-ink') };
  probe.remove();
  return found;
}

export function sectionLabel(house: House, section: number): string[] {
  const of = house.sections[section];
  const free = house.freeInSection[section] ?? 0;
  const [from] = (of?.tiers ?? []).flatMap((t) => house.tiers[t]?.from ?? []).sort((a, b) => a.amount - b.amount);
  // What is only not of the prices that are shown is not sold out.
  if (!house.known || (!free && of?.seats.some((i) => house.isFree(i)))) return [of?.short ?? ''];
  return [of?.short ?? '', !free ? say('state.soldout') : from ? say('price.from', { price: money(from, true) }) : say('state.free')];
}

export function areaLabel(house: House, area: number): string[] {
  const of = house.areas.find((a) => a.index === area);
  const free = house.areaFree[area] ?? 0;
  const from = of && house.tiers[of.tier]?.from;
  if (!house.known) return [of?.name ?? ''];
  return [of?.name ?? '', !free ? say('state.soldout') : from ? money(from, true) : say('state.free')];
}

/** Where a narrow map begins: the middle of the seats that are nearest to the stage. Nothing for a large house. */
export function frontOf({ count, x, y, focal, pitch }: House): [number, number] | undefined {
  if (count > BEGIN_NEAR_MAX) return undefined;
  let [best, least] = [0, Infinity];
  for (let i = 0; i < count; i++) {
    const far = Math.hypot((x[i] as number) - focal[0], (y[i] as number) - focal[1]);
    if (far < least) [best, least] = [i, far];
  }
  return [Math.abs((x[best] as number) - focal[0]) < pitch * 4 ? focal[0] : (x[best] as number), y[best] as number];
}

function inside(points: [number, number][], x: number, y: number): boolean {
  let odd = false;
  points.forEach(([ax, ay], k) => {
    const [bx, by] = points[(k + 1) % points.length] as [number, number];
    if (ay > y !== by > y && x < ((bx - ax) * (y - ay)) / (by - ay) + ax) odd = !odd;
  });
  return odd;
}

export const areaAt = (house: House, x: number, y: number): Area | undefined =>
  house.areas.find(({ shape }) => shape && (shape.rx ? Math.hypot((x - (shape.points[0]?.[0] ?? 0)) / shape.rx, (y - (shape.points[0]?.[1] ?? 0)) / shape.ry) < 1 : inside(shape.points, x, y)));

/** Zooms in on a tap where seats are too small to choose; returns the section there. */
export function approach(house: House, camera: Camera, x: number, y: number): Section | undefined {
  camera.lookAt(x, y, Math.min(camera.near(), Math.max(camera.view.scale * 3, camera.near() * 0.4)));
  return house.sections.find((s) => inside(s.hull, x, y));
}
