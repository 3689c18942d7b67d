//! What each tool draws between two points, or at one point in the usual size.
import type { Drawing, Tool } from './drawing.svelte';
import { block, table } from './layout';
import { gapsOf, layLine } from './line';
import { freeLabel, nextLabel } from './numbering';
import { boundsOf, newId, type Point, type Row, type Section } from './plan';
import { word } from 'texts:admin-plan';

/** Width and height of what is clicked into the plan. */
const SHAPES = { area: [160, 100], stage: [300, 60], wall: [200, 8] } as const;
/** A row that is drawn almost level is level. */
const LEVEL_WITHIN = 3;
const NOTHING = { rows: [], areas: [], extra: {} };

/** Where a new row belongs: into the section of what is chosen, or the last one with rows. */
function sectionOf({ plan, chosen }: Drawing): Section {
  const of = chosen.size ? plan.sections.find(({ rows }) => rows.some(({ seats }) => seats.some(({ id }) => chosen.has(id)))) : undefined;
  return of ?? plan.sections.findLast(({ rows }) => rows.length) ?? { ...NOTHING, id: newId(), name: word('plan.section.first') };
}

/** A row from one point to another, with as many seats as there is room for. */
function row({ block: { gap }, category }: Drawing, from: Point, to: Point): Row {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const seats = Math.max(1, Math.floor(length / gap + 0.001) + 1);
  const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const along = ((seats - 1) * gap) / 2 / (length || 1);
  const middle = { x: from.x + (to.x - from.x) * along, y: from.y + (to.y - from.y) * along };
  const points = layLine({ ...middle, angle: Math.abs(angle) < LEVEL_WITHIN ? 0 : angle, bend: 0, gaps: gapsOf(seats, gap, [], 0) });
  return { label: '', extra: {}, seats: points.map((at, i) => ({ ...at, id: newId(), number: String(i + 1), category, attributes: [], extra: {} })) };
}

export function made(drawing: Drawing, tool: Tool, from: Point, to: Point, wide: boolean): Section[] {
  const { plan, block: like, category } = drawing;
  const [left, top, right, bottom] = boundsOf([from, to]);
  if (tool === 'row') {
    const into = sectionOf(drawing);
    const last = into.rows[into.rows.length - 1]?.label;
    const label = freeLabel(last === undefined ? like.firstRow : nextLabel(last), new Set(into.rows.map((one) => one.label)));
    const half = (((like.seats[0] ?? 1) - 1) * like.gap) / 2;
    return [{ ...into, areas: [], rows: [{ ...(wide ? row(drawing, from, to) : row(drawing, { x: from.x - half, y: from.y }, { x: from.x + half, y: from.y })), label }] }];
  }
  if (tool === 'block') {
    const size = wide ? { rows: Math.floor((bottom - top) / like.rowGap) + 1, seats: [Math.floor(Math.max(0, right - left - (like.aisles.length + Number(!!like.hasCentreAisle)) * like.aisleWidth) / like.gap) + 1] } : {};
    const name = freeLabel(plan.sections.some(({ rows }) => rows.length) ? word('plan.section.next') : word('plan.section.first'), new Set(plan.sections.map((one) => one.name)));
    return [{ ...NOTHING, id: newId(), name, rows: block({ ...like, ...size, category }, wide ? { x: (left + right) / 2, y: top } : from) }];
  }
  if (tool === 'table') {
    const tables = plan.sections.find(({ name }) => name === word('plan.tables'));
    const label = freeLabel('1', new Set(tables?.rows.map((one) => one.label)));
    return [{ ...NOTHING, id: newId(), name: word('plan.tables'), ...table(drawing.tableSeats, from, label, category) }];
  }
  const drawn = { ...NOTHING, id: newId(), name: word('plan.drawn') };
  if (tool === 'text') return [{ ...drawn, areas: [{ ...from, id: newId(), name: word('plan.tool.text'), capacity: 0, category: '', extra: { shape: 'text', text: { text: word('plan.tool.text'), position: { x: 0, y: 0 }, size: 20 } } }] }];
  const kind = tool as keyof typeof SHAPES;
  const [width, height] = wide ? [Math.max(4, right - left), Math.max(4, bottom - top)] : SHAPES[kind];
  const at = wide ? { x: left, y: top } : { x: from.x - width / 2, y: from.y - height / 2 };
  const name = word(`plan.tool.${kind}`);
  const text = kind === 'stage' ? { text: { text: name, position: { x: width / 2, y: height / 2 }, size: 20 } } : {};
  const sold = kind === 'area';
  return [{ ...drawn, name: sold ? name : drawn.name, areas: [{ ...at, id: newId(), name, capacity: sold ? 100 : 0, category: sold ? category : '', extra: { shape: 'rectangle', rectangle: { width, height }, ...text } }] }];
}
