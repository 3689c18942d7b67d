//! What the seat map of the pages and that of the widget share: colours, labels and what a tap means.
import { money } from '$lib/i18n/format';
import { say } from '$lib/i18n/words.svelte';
import type { Camera } from './camera';
import type { Palette } from './canvas';
import type { Area, House, Section } from './house';
import { suggested } from './tiers';

/** How much of its colour a seat keeps when it is filtered out. A grey plan would look sold out. */
const FADED = 0.26;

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
  const channels = (colour: string) => colour.match(/[\d.]+/g)?.slice(0, 3).map(Number) ?? [];
  const hall = channels(of('hall'));
  const faded = five('tier').map((colour) => `rgb(${channels(colour).map((value, k) => Math.round(value * FADED + (hall[k] ?? 0) * (1 - FADED)))})`);
  const found = { faded, stage: of('stage'), chosen: of('ok'), ground: of('hall'), card: of('card'), ink: of('ink'), ink2: of('ink-2'), line: of('line'), hair: of('hair'), sold: of('sold'), focus: of('focus'), warn: of('warn'), bad: of('bad'), tiers: five('tier'), tierInks: five('tier-ink') };
  probe.remove();
  return found;
}

export function sectionLabel(house: House, section: number): string[] {
  const of = house.sections[section];
  const free = house.freeInSection[section] ?? 0;
  const [from] = (of?.tiers ?? []).flatMap((t) => suggested(house.tiers[t])?.total ?? []).sort((a, b) => a.amount - b.amount);
  // What is only not of the prices that are shown is not sold out.
  if (!house.known || (!free && of?.seats.some((i) => house.isFree(i)))) return [of?.short ?? ''];
  return [of?.short ?? '', !free ? say('state.soldout') : from ? say('price.from', { price: money(from, true) }) : say('state.free')];
}

export function areaLabel(house: House, area: number): string[] {
  const of = house.areas.find((a) => a.index === area);
  const free = house.areaFree[area] ?? 0;
  const from = of && suggested(house.tiers[of.tier])?.total;
  if (!house.known) return [of?.name ?? ''];
  return [of?.name ?? '', !free ? say('state.soldout') : from ? money(from, true) : say('state.free')];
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
  // One tap is enough in a theatre. An arena takes two, so that nobody loses their bearings.
  camera.lookAt(x, y, camera.near() > camera.view.scale * 10 ? camera.near() * 0.4 : camera.near());
  return house.sections.find((s) => inside(s.hull, x, y));
}
