//! What people do to a plan. Seats keep their ids, plans that were are never changed, and what comes back to the server is what it sent.
import { expect, test } from 'vitest';
import { problemsOf } from './check';
import { addCategory, areaKey, areasOf, boxOf, changeCategory, type Chosen, copy, inRow, insert, inSection, mark, move, paint, partsOf, reletter, remove, renumber, rowCalled, toSection, transform, widened } from './edit';
import { History } from './history';
import { align, bend, BLOCK, block, copyBehind, count, respace, spread, table } from './layout';
import { distance, readLine, turn } from './line';
import { emptyPlan, placesOf, type Plan, read, seatsOf, type Section, write } from './plan';
import { nearest, snap, towards } from './snap';

/** Three rows of six, with an aisle in the middle, below a stage. */
const hall = (): Plan => {
  const empty = emptyPlan('Hall', 'Best', 'Stage');
  return { ...empty, sections: [...empty.sections, { id: 'S', name: 'Stalls', areas: [], extra: {}, rows: block({ ...BLOCK, rows: 3, seats: [6], aisles: [3], category: 'Best' }, { x: 500, y: 200 }) }] };
};
const stalls = (plan: Plan): Section => plan.sections.find(({ name }) => name === 'Stalls') as Section;
const row = (plan: Plan, label: string): Set<string> => new Set(inRow(stalls(plan), label));
const called = (plan: Plan): string[] => partsOf(plan, new Set(seatsOf(plan).map(({ id }) => id))).map(({ label, seats }) => `${label}: ${seats.map(({ number }) => number).join(' ')}`);
const everything = (plan: Plan): Set<string> => new Set(plan.sections.flatMap(inSection));

test('a plan is read as it was written', () => {
  const form = write(bend(hall(), row(hall(), 'A'), 40));
  expect(write(read(JSON.parse(JSON.stringify(form))))).toEqual(form);
});
test('members of other programs stay, and zones and rows are put into their places', () => {
  const form = { name: 'Old', version: 2, zones: [{ name: 'Z', zone_id: 'z', uuid: 'u', position: { x: 10, y: 20 }, rows: [{ row_number: 'A', row_label: '%s', position: { x: 1, y: 2 }, seats: [{ seat_guid: 'g', seat_number: '1', category: 'A', radius: 12, tilt: 3, position: { x: 0.5, y: 0 } }] }] }] };
  const written = write(read(form)) as { version: number; zones: { uuid: string; rows: { row_label: string; seats: object[] }[] }[] };
  expect([written.version, written.zones[0]?.uuid, written.zones[0]?.rows[0]?.row_label]).toEqual([2, 'u', '%s']);
  expect(written.zones[0]?.rows[0]?.seats[0]).toEqual({ seat_guid: 'g', seat_number: '1', category: 'A', radius: 12, tilt: 3, position: { x: 11.5, y: 22 } });
});

test('moving, numbering, naming and painting keep the ids of seats', () => {
  const plan = hall();
  const ids = seatsOf(plan).map(({ id }) => id).sort();
  const before = JSON.stringify(plan);
  let now = move(plan, row(plan, 'B'), 5, -3);
  now = renumber(now, everything(now), 'odd_even', 1);
  now = reletter(now, everything(now), 'K');
  now = paint(addCategory(now, { name: 'Cheap', color: '#123456', extra: {} }), row(now, 'L'), 'Cheap');
  now = toSection(now, row(now, 'M'), 'Circle');
  expect(seatsOf(now).map(({ id }) => id).sort()).toEqual(ids);
  expect(called(now)).toEqual(['K: 1 3 5 6 4 2', 'L: 1 3 5 6 4 2', 'M: 1 3 5 6 4 2']);
  expect(now.sections.map(({ name }) => name)).toEqual(['Stage', 'Stalls', 'Circle']);
  expect(JSON.stringify(plan)).toBe(before);
  expect(problemsOf(now)).toEqual([]);
});
test('an aisle parts a row, but not its numbers', () => {
  const plan = hall();
  // As the server keeps it: a row object on either side of the aisle, in any order.
  const split = { ...plan, sections: plan.sections.map((one) => ({ ...one, rows: one.rows.flatMap((of) => [{ ...of, seats: of.seats.slice(3) }, { ...of, seats: of.seats.slice(0, 3) }]) })) };
  expect(called(renumber(split, everything(split), 'right', 1))).toEqual(['A: 6 5 4 3 2 1', 'B: 6 5 4 3 2 1', 'C: 6 5 4 3 2 1']);
  expect(called(reletter(split, everything(split), 'B', true)).map((one) => one[0])).toEqual(['D', 'C', 'B']);
});
test('some seats of a row get a row of their own, and whole rows swap their names', () => {
  const plan = hall();
  const some = new Set([...row(plan, 'A')].slice(0, 2));
  expect(called(rowCalled(plan, some, 'Box')).slice(0, 2)).toEqual(['A: 3 4 5 6', 'Box: 1 2']);
  expect(widened(plan, some, 'row').size).toBe(6);
  expect(widened(plan, some, 'section').size).toBe(18);
  expect(called(reletter(plan, everything(plan), 'A', true)).map((one) => one[0])).toEqual(['C', 'B', 'A']);
});
test('the copy of a row stands behind it, with the next free letter and ids of its own', () => {
  const plan = hall();
  const [now, chosen] = copyBehind(plan, row(plan, 'C'));
  expect(called(now)[3]).toBe('D: 1 2 3 4 5 6');
  expect(partsOf(now, chosen).map(({ label, seats }) => [label, seats[0]?.y])).toEqual([['D', 290]]);
  expect(new Set(seatsOf(now).map(({ id }) => id)).size).toBe(24);
  const [two, both] = copyBehind(plan, new Set([...row(plan, 'B'), ...row(plan, 'C')]));
  expect(partsOf(two, both).map(({ label, seats }) => [label, seats[0]?.y])).toEqual([['D', 290], ['E', 320]]);
});
test('the copy of a bent row bends around the same middle', () => {
  const plan = bend(hall(), row(hall(), 'A'), 0);
  const bent = bend(plan, everything(plan), 60);
  const [now, chosen] = copyBehind(bent, row(bent, 'C'));
  const [line, before] = [readLine(partsOf(now, chosen)[0]!.seats), readLine(partsOf(bent, row(bent, 'C'))[0]!.seats)];
  const radius = ({ gaps, bend }: typeof line) => gaps.reduce((a, b) => a + b) / ((bend * Math.PI) / 180);
  expect(radius(line) - radius(before)).toBeCloseTo(30, 4);
});
test('what is pasted twice has no label twice', () => {
  const plan = hall();
  const clip = copy(plan, everything(plan));
  const [once] = insert(plan, clip, ({ x, y }) => ({ x, y: y + 200 }));
  const [twice] = insert(once, clip, ({ x, y }) => ({ x, y: y + 400 }));
  expect(placesOf(twice)).toBe(54);
  expect(problemsOf(twice)).toEqual([]);
});
test('a row gets seats at its end, straight or bent, and the others stay', () => {
  for (const degrees of [0, 80]) {
    const plan = bend(hall(), row(hall(), 'A'), 0);
    const of = bend(plan, row(plan, 'A'), degrees);
    const part = partsOf(of, row(of, 'A'))[0]!;
    const longer = count(of, part, 9);
    const now = partsOf(longer, new Set(inRow(stalls(longer), 'A')))[0]!;
    expect(now.seats.map(({ number }) => number).join(' ')).toBe('1 2 3 4 5 6 7 8 9');
    part.seats.forEach((seat, i) => expect(distance(seat, now.seats[i]!)).toBeLessThan(0.01));
    expect(distance(now.seats[7]!, now.seats[8]!)).toBeCloseTo(distance(now.seats[0]!, now.seats[1]!), 3);
    expect(called(count(longer, now, 2))[0]).toBe('A: 1 2');
  }
});
test('aligned, spread and spaced', () => {
  const plan = hall();
  const crooked = move(move(plan, row(plan, 'B'), 13, 4), new Set([...row(plan, 'A')].slice(0, 1)), 0, 9);
  expect(new Set(partsOf(align(crooked, row(crooked, 'A'), 'bottom'), row(plan, 'A'))[0]!.seats.map(({ y }) => y)).size).toBe(1);
  const lined = align(crooked, everything(crooked), 'left');
  expect(new Set(partsOf(lined, everything(lined)).map(({ seats }) => seats[0]!.x)).size).toBe(1);
  const even = spread(move(plan, row(plan, 'B'), 13, 4), new Set(['A', 'B', 'C'].flatMap((label) => [...row(plan, label)])));
  const at = (['A', 'B', 'C'] as const).map((label) => partsOf(even, row(even, label))[0]!.seats.at(-1)!.y);
  expect(at[1]! - at[0]!).toBeCloseTo(at[2]! - at[1]!, 6);
  const line = readLine(partsOf(respace(plan, row(plan, 'A'), { gap: 25, aisles: [2], width: 40 }), row(plan, 'A'))[0]!.seats);
  expect(line.gaps.map(Math.round)).toEqual([25, 65, 25, 25, 25]);
  const evenly = readLine(partsOf(spread(plan, row(plan, 'A')), row(plan, 'A'))[0]!.seats);
  expect(new Set(evenly.gaps.map(Math.round)).size).toBe(1);
});
test('a stage is turned as a shape that buyers see so, and the best seats go with it', () => {
  const plan = hall();
  const stage = new Set([areaKey(plan.sections[0]!.areas[0]!)]);
  const box = (of: Plan) => boxOf(areasOf(of, stage)[0]!).map(Math.round);
  const about = (degrees: number) => transform(plan, stage, (point) => turn(point, { x: 500, y: 60 }, degrees));
  expect([box(plan), box(about(90)), box(move(plan, stage, 10, 0))]).toEqual([[300, 30, 700, 90], [470, -140, 530, 260], [310, 30, 710, 90]]);
  expect(areasOf(about(90), stage)[0]!.extra.shape).toBe('rectangle');
  expect(areasOf(about(45), stage)[0]!.extra.shape).toBe('polygon');
  expect(move(plan, stage, 10, 5).focal).toEqual({ x: 510, y: 65 });
  expect(move(plan, row(plan, 'A'), 10, 5).focal).toEqual(plan.focal);
});

test('problems name their seats', () => {
  const plan = hall();
  const [first, second] = [...row(plan, 'A')] as [string, string];
  const kinds = (of: Plan) => problemsOf(of).map(({ kind, ids, label }) => [kind, ids.length, label].filter((one) => one !== undefined));
  expect(kinds(plan)).toEqual([]);
  expect(kinds(rowCalled(plan, row(plan, 'B'), ' a ')).slice(0, 2)).toEqual([['label', 2, 'Stalls A-1'], ['label', 2, 'Stalls A-2']]);
  expect(kinds(move(plan, new Set([first]), 18, 0))).toEqual([['overlap', 2]]);
  expect(kinds(changeCategory(plan, 'Best'))).toEqual([['category', 18]]);
  expect(kinds(changeCategory(plan, 'Best', { name: 'Top', color: '', extra: {} }))).toEqual([]);
  expect(kinds(mark(plan, new Set([first, second]), 'wheelchair', true))).toEqual([['companion', 2]]);
  expect(kinds(mark(mark(plan, new Set([first]), 'wheelchair', true), new Set([second]), 'companion', true))).toEqual([]);
  expect(kinds(mark(remove(plan, new Set([...row(plan, 'B'), ...row(plan, 'C'), ...[...row(plan, 'A')].slice(2)])), new Set([first, second]), 'wheelchair', true))).toEqual([['companion', 2]]);
});
test('a table has its seats around it, each beside the next', () => {
  const { rows, areas } = table(8, { x: 0, y: 0 }, '5', 'Best');
  expect([rows[0]!.seats.length, areas[0]!.capacity]).toEqual([8, 0]);
  const seats = rows[0]!.seats;
  seats.forEach((seat, i) => expect(distance(seat, seats[(i + 1) % 8]!)).toBeGreaterThan(18));
});
test('a table gets its copy beside it, as round as it is, with the next number on it', () => {
  const empty = emptyPlan('Hall', 'Best', 'Stage');
  const [plan, chosen] = insert(empty, [{ id: 'T', name: 'Tables', extra: {}, ...table(8, { x: 0, y: 300 }, '1', 'Best') }]);
  const [copied] = copyBehind(plan, chosen);
  const [first, second] = copied.sections[1]!.rows.map(({ seats }) => seats);
  const by = second![0]!.x - first![0]!.x;
  expect([copied.sections[1]!.rows[1]!.label, by > 60, second!.every((seat, i) => Math.abs(seat.x - first![i]!.x - by) < 0.01 && seat.y === first![i]!.y)]).toEqual(['2', true, true]);
  expect(problemsOf(copied)).toEqual([]);
});
test('an aisle runs straight through rows of different length', () => {
  const rows = block({ ...BLOCK, rows: 3, seats: [4, 6, 8], aisles: [4] }, { x: 0, y: 0 });
  expect(rows.map(({ seats }) => seats.filter((seat) => seat.x < 0).length)).toEqual([2, 3, 4]);
  expect(rows.map(({ seats }) => seats.findIndex((seat) => seat.attributes.includes('aisle')))).toEqual([1, 2, 3]);
});
test('what is moved catches on the lines of others', () => {
  expect([nearest([10, 20, 30], 21, 3), nearest([10, 20, 30], 25.5, 3), nearest([], 1, 9), nearest([10], 99, 3)]).toEqual([20, undefined, undefined, undefined]);
  expect(snap({ x: 0, y: 0 }, 9, 50, [10], [70], 3)).toEqual({ dx: 10, dy: 50, x: 10 });
});
test('an arrow leads to the next seat, across aisles and to the row behind', () => {
  const seats = seatsOf(hall());
  const walk = (...way: [number, number][]) => way.reduce((seat, [dx, dy]) => towards(seats, seat, dx, dy) ?? seat, seats[0]!);
  expect([walk([1, 0]), walk([1, 0], [1, 0], [1, 0]), walk([0, 1]), walk([-1, 0]), walk([0, 1], [1, 0], [0, -1])].map((seat) => seats.indexOf(seat))).toEqual([1, 3, 6, 0, 1]);
});
test('everything is undone and redone, and an arrow that is held is one step', () => {
  const history = new History(0);
  history.add(1, 'move', 10_000);
  history.add(2, 'move', 10_400);
  history.add(3, '', 10_500);
  expect([history.undo(), history.undo(), history.undo(), history.canUndo]).toEqual([2, 0, 0, false]);
  expect([history.redo(), history.redo(), history.canRedo]).toEqual([2, 3, false]);
  history.undo();
  history.add(9, 'move', 10_600);
  expect([history.canRedo, history.undo()]).toEqual([false, 2]);
  for (let i = 0; i < 5_000; i++) history.add(i);
  for (let i = 0; i < 5_000; i++) history.undo();
  expect(history.now).toBe(2);
});
// The bound is loose, for a busy machine: what is quadratic anywhere takes minutes.
test('a house of 20,000 seats is edited and checked in moments', () => {
  const blocks = Array.from({ length: 40 }, (_, i): Section => ({ id: `${i}`, name: `Block ${i}`, areas: [], extra: {}, rows: block({ ...BLOCK, rows: 25, seats: [20], category: 'Best' }, { x: i * 500, y: 200 }) }));
  const plan = { ...hall(), sections: blocks };
  const all = everything(plan) as Chosen;
  const began = performance.now();
  const moved = move(plan, all, 1, 1);
  const found = problemsOf(moved);
  partsOf(moved, all);
  expect(found).toEqual([]);
  expect(performance.now() - began).toBeLessThan(10_000);
});
