//! Outlines of areas when they are moved, turned or mirrored. Maps for buyers know no turned rectangles: those become polygons.
import { shapeOf } from '$domain/seat-map/house';
import type { Area, Point } from './plan';

const CORNERS = 32;
const near = (a: number, b: number): boolean => Math.abs(a - b) < 0.01;

/** An area where another one was, under a movement that keeps distances. */
export function transformed(area: Area, to: (point: Point) => Point): Area {
  const { x, y, extra } = area;
  const shape = shapeOf({ ...extra, position: { x, y } });
  const text = extra.text as { position?: Partial<Point> } | undefined;
  const written = (from: Point): object => {
    if (!text?.position) return {};
    const at = to({ x: x + (text.position.x ?? 0), y: y + (text.position.y ?? 0) });
    return { text: { ...text, position: { x: at.x - from.x, y: at.y - from.y } } };
  };
  const round = shape?.kind === 'ellipse' && !near(shape.rx, shape.ry);
  if (!shape || shape.kind === 'text' || shape.kind === 'circle' || (shape.kind === 'ellipse' && !round)) {
    const at = to(area);
    return { ...area, ...at, extra: { ...extra, ...written(at) } };
  }
  const moved = to({ x: x + 1, y });
  const origin = to(area);
  // Only moved: its outline goes with it.
  if (near(moved.x - origin.x, 1) && near(moved.y, origin.y) && near(to({ x, y: y + 1 }).y - origin.y, 1)) return { ...area, ...origin };
  const outline = round ? Array.from({ length: CORNERS }, (_, i): [number, number] => [x + shape.rx * Math.cos((i * 2 * Math.PI) / CORNERS), y + shape.ry * Math.sin((i * 2 * Math.PI) / CORNERS)]) : shape.points;
  const points = outline.map(([px, py]) => to({ x: px, y: py }));
  const [left, top] = [Math.min(...points.map((p) => p.x)), Math.min(...points.map((p) => p.y))];
  const [right, bottom] = [Math.max(...points.map((p) => p.x)), Math.max(...points.map((p) => p.y))];
  const { rectangle: _, polygon: __, ellipse: ___, ...rest } = extra;
  const from = { x: left, y: top };
  const upright = shape.kind === 'rectangle' && points.every((p) => (near(p.x, left) || near(p.x, right)) && (near(p.y, top) || near(p.y, bottom)));
  const drawn = upright ? { shape: 'rectangle', rectangle: { width: right - left, height: bottom - top } } : { shape: 'polygon', polygon: { points: points.map((p) => ({ x: p.x - left, y: p.y - top })) } };
  return { ...area, ...from, extra: { ...rest, ...drawn, ...written(from) } };
}

/** A rectangle of another size, with its words in the middle. */
export function resized(area: Area, width: number, height: number): Area {
  const text = area.extra.text as object | undefined;
  return { ...area, extra: { ...area.extra, rectangle: { width, height }, ...(text ? { text: { ...text, position: { x: width / 2, y: height / 2 } } } : {}) } };
}
/** What is written on an area. */
export const wordsOn = (area: Area): string => String((area.extra.text as { text?: unknown } | undefined)?.text ?? '');
export const worded = (area: Area, text: string): Area => ({ ...area, extra: { ...area.extra, text: { position: { x: 0, y: 0 }, size: 16, ...(area.extra.text as object | undefined), text } } });
