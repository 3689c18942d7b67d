//! The paper that tickets are printed on, and where things go on ticket stock. Lengths are in millimetres.

export const PAPERS = ['a4', 'roll', 'stock'] as const;
export const FIELDS = ['house', 'title', 'when', 'seat', 'price', 'number', 'code'] as const;
export type Paper = (typeof PAPERS)[number];
export type Field = (typeof FIELDS)[number];
/** From the top left corner. `size` is in points for text, and the side of the square for the code. */
export type Position = { shown: boolean; x: number; y: number; size: number };
export type Layout = { paper: Paper; afterSale: boolean; width: number; height: number; fields: Record<Field, Position> };

export const SIDE = { min: 25, max: 300 };
export const SIZE = { min: 4, max: 100 };
const EDGE = 2;

const at = (x: number, y: number, size: number): Position => ({ shown: true, x, y, size });
/** The stock is the usual 5.5 by 2 inches. */
export const standard = (): Layout => ({
  paper: 'a4', afterSale: true, width: 140, height: 51,
  fields: { house: at(6, 4, 8), title: at(6, 9, 14), when: at(6, 17, 10), seat: at(6, 25, 13), price: at(6, 33, 9), number: at(6, 42, 9), code: at(96, 6, 39) },
});

const within = (value: unknown, { min, max }: typeof SIDE, otherwise: number): number =>
  typeof value === 'number' && Number.isFinite(value) ? Math.min(max, Math.max(min, value)) : otherwise;

/** A usable layout from one that was stored or is half typed. */
export function layoutOf(stored: Partial<Layout> | undefined): Layout {
  const usual = standard();
  const [width, height] = [within(stored?.width, SIDE, usual.width), within(stored?.height, SIDE, usual.height)];
  const position = (field: Field): Position => {
    const [own, { x, y, size }] = [stored?.fields?.[field], usual.fields[field]];
    return { shown: own?.shown !== false, x: within(own?.x, { min: 0, max: width }, x), y: within(own?.y, { min: 0, max: height }, y), size: within(own?.size, SIZE, size) };
  };
  const fields = Object.fromEntries(FIELDS.map((field) => [field, position(field)])) as Layout['fields'];
  return { paper: PAPERS.find((paper) => paper === stored?.paper) ?? usual.paper, afterSale: stored?.afterSale !== false, width, height, fields };
}

/** How wide a text may be on ticket stock without running into the code or off the edge. */
export function roomFor({ width, fields }: Layout, field: Field): number {
  const [text, { code }] = [fields[field], fields];
  const bottom = text.y + (text.size * 25.4) / 72;
  const isBeside = code.shown && code.x > text.x && bottom > code.y && text.y < code.y + code.size;
  return Math.max(0, (isBeside ? code.x : width) - text.x - EDGE);
}

/** Whether a part of the code would be cut off, so that it could not be scanned. */
export const isCodeCut = ({ width, height, fields: { code } }: Layout): boolean => code.shown && (code.x + code.size > width || code.y + code.size > height);

/** On a roll each ticket is a page, so that the printer cuts after it. */
export const pageRule = ({ paper, width, height }: Pick<Layout, 'paper' | 'width' | 'height'>): string =>
  `@page { ${{ a4: 'size: A4; margin: 12mm', roll: 'size: 80mm 130mm; margin: 0', stock: `size: ${width}mm ${height}mm; margin: 0` }[paper]}; }`;
