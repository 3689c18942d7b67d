//! Tables are read as people save them, and sent so that it is known which line of the file the server speaks of.
// @ts-expect-error Tests run in Node; pages, which share these types, do not.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ofForm, ofTable, seatsIn } from './making';
import { seatOrder, textOrder } from './order';
import { seatBySeat, seatsOf } from './ranges';
import { type Column, columnsOf, csvForExcel, csvOf, csvOfPlan, headerOf, type Line, linesOf, missing, tableOf } from '$admin/shared/spreadsheets/table';

const cells = (text: string) => tableOf(text).map((line) => line.cells);
/** The cell of a column, of those that were found in the header. */
function reader(lines: Line[]) {
  const header = headerOf(lines);
  const columns = columnsOf(lines.find(({ line }) => line === header)?.cells ?? []);
  return { header, columns, rows: lines.filter(({ line }) => line > header), cell: (line: Line, column: Column) => line.cells[columns.indexOf(column)] ?? '' };
}

test('whatever parts the columns, the table is the same', () => {
  const plain = [['Bereich', 'Reihe', 'Platz', 'Kategorie'], ['Parkett', 'A', '1', 'Best, really']];
  for (const mark of [',', ';', '\t', '|']) for (const end of ['\n', '\r\n', '\r']) expect(cells(`${['Bereich', 'Reihe', 'Platz', 'Kategorie'].join(mark)}${end}${['Parkett', 'A', '1', '"Best, really"'].join(mark)}${end}`)).toEqual(plain);
  expect(tableOf('sep=;\r\nBereich;Reihe\r\n\r\nA;"1\n2 ""x"""\r\nB;2')).toEqual([{ line: 2, cells: ['Bereich', 'Reihe'] }, { line: 4, cells: ['A', '1\n2 "x"'] }, { line: 6, cells: ['B', '2'] }]);
  expect(linesOf('a,"b" ,c\n"d', ',')).toEqual([{ line: 1, cells: ['a', 'b', 'c'] }, { line: 2, cells: ['d'], hasStrayQuote: true }]);
  expect(cells('a,b\r\nc,d\ne,"f" ')).toEqual([['a', 'b'], ['c', 'd'], ['e', 'f']]);
});

test('the columns are found below a title, and as they were chosen before', () => {
  const lines = tableOf('Saalplan 2026;;\n\nBereich;Reihe;Platz-Nr.;Gruppe\nParkett;A;1;Best\n');
  const names = lines[1]?.cells ?? [];
  expect([headerOf(lines), columnsOf(names)]).toEqual([3, ['section', 'row', 'seat', '']]);
  expect(missing(new Set(columnsOf(names)))).toEqual(['category']);
  expect(columnsOf(names, { gruppe: 'category', bereich: '' })).toEqual(['', 'row', 'seat', 'category']);
  expect(columnsOf(['Block', 'Section', 'Sıra No', 'KOLTUK'])).toEqual(['', 'section', 'row', 'seat']);
  expect([headerOf(tableOf('A;1;5\nA;2;5')), headerOf(tableOf('Wo;Was\nA;B'))]).toEqual([0, 1]);
  expect(missing(new Set(['area', 'capacity', 'category']))).toEqual([]);
});

test('names that the server knows are known here', () => {
  const names = [...(/const ALIASES[\s\S]*?\n\];/.exec(readFileSync('../api/plan_import/src/csv/header.rs', 'utf8'))?.[0] ?? '').matchAll(/\(\s*"(\w+)",\s*&\[([\s\S]*?)\]/g)];
  expect(names.length).toBe(10);
  for (const [, column, others = ''] of names) for (const [, name = ''] of others.matchAll(/"([^"]+)"/g)) expect([name, columnsOf([name])]).toEqual([name, [column]]);
});

test('what is sent knows where it is in the file', () => {
  const { header, rows, cell } = reader(tableOf('Title\n\nseat,row,section,category,price\n1,A,"Stalls\nleft",Best,4\n\n2,A,Stalls,"a ""b""",4'));
  expect(csvOf(rows, header, ['section', 'row', 'seat', 'category'], cell)).toEqual({ text: 'section,row,seat,category\nStalls left,A,1,Best\nStalls,A,2,"a ""b"""\n', from: [0, 3, 4, 7] });
});

test('a line may have several seats', () => {
  expect(['1-3', '3 – 1', '1 bis 2, 5', '1,2,4'].map(seatsOf)).toEqual([['1', '2', '3'], ['3', '2', '1'], ['1', '2', '5'], ['1', '2', '4']]);
  expect(['7', '1,0', '1.0', '12a', '', 'A-B', '1-9999'].map(seatsOf)).toEqual(Array(7).fill(undefined));
  expect(seatBySeat(tableOf('A;1-2\nB;7'), 1)).toEqual([{ line: 1, cells: ['A', '1'] }, { line: 1, cells: ['A', '2'] }, { line: 2, cells: ['B', '7'] }]);
});

test('a table is drawn with its seats in order, and each seat knows its line', () => {
  const { rows, cell } = reader(tableOf('section,row,seat,category,area,capacity\nS,A,1,Best,,\nS,A,10,Best,,\nS,a,2,best,,\n,,,Floor,Pit,40\n'));
  const made = ofTable(rows, cell);
  expect(made.plan.places.map(({ number, x, category }) => [number, x, category])).toEqual([['1', 20, 0], ['2', 40, 0], ['10', 60, 0]]);
  expect(made.plan.areas.map(({ name, capacity }) => [name, capacity])).toEqual([['Pit', 40]]);
  expect(seatsIn('line 4, seat: there is such a seat in line 2', made)).toEqual([1, 0]);
  const placed = reader(tableOf('section;row;seat;category;x;y\nS;A;1;B;10,5;20\nS;A;2;B;30,5;20'));
  expect(ofTable(placed.rows, placed.cell).plan.places.map(({ x }) => x)).toEqual([10.5, 30.5]);
});

test('the open form is drawn where its zones and rows put it', () => {
  const made = ofForm(JSON.parse(readFileSync('../deploy/plans/studio.json', 'utf8')));
  expect(made?.plan.places[0]).toMatchObject({ label: 'Stalls A-1', x: 40, y: 100 });
  expect(made && seatsIn('/zones/0/rows/0/seats/1/category: unknown', made)).toEqual([1]);
  expect(ofForm({ id: 7, layout: { name: 'Hall', zones: [{ rows: [{ row_number: 1, seats: [{ seat_number: 1 }] }] }] } })?.plan.places.length).toBe(1);
  expect(ofForm({ seats: [] })).toBeUndefined();
});

test('an order that somebody chose stays', () => {
  const order = (by: (labels: string[]) => number[], labels: string) => by(labels.split(' ')).map((i) => labels.split(' ')[i]).join(' ');
  expect(order(seatOrder, '1 3 5 6 4 2')).toBe('1 3 5 6 4 2');
  expect(order(seatOrder, '1 10 11 2 3')).toBe('1 2 3 10 11');
  expect(order(seatOrder, '4 1 3 2')).toBe('1 2 3 4');
  expect(order(textOrder, '1 10 2')).toBe('1 2 10');
  expect(order(textOrder, '4 1 3 2')).toBe('4 1 3 2');
});

test('a plan that was saved as a table is the same again, and no name in it is a formula', () => {
  const { rows, cell } = reader(tableOf('section,row,seat,category,x,y,area,capacity\n=1+1,-A,1,"Best, first",-20,10.5,,\n=1+1,-A,2,@good,0,10.5,,\n,,,Floor,5,90,Pit,40'));
  const { plan } = ofTable(rows, cell);
  const saved = csvOfPlan(plan);
  expect(saved).toContain(`\r\n"'=1+1","'-A",1,"Best, first",-20,10.5,,,,"'=1+1 -A-1"\r\n`);
  const again = reader(tableOf(saved.slice(1)));
  expect(ofTable(again.rows, again.cell).plan).toEqual({ ...plan, areas: [{ ...plan.areas[0], id: 'Pit' }] });
});

test('no cell of a saved table is a formula, even after a space or with several lines', () => {
  expect(csvForExcel([['=1+1, "now"', ' @a', '+1\n2', 'a;b', -1]])).toBe(`\ufeff"'=1+1, ""now""","' @a","'+1\n2","a;b",-1\r\n`);
});
