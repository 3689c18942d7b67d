//! A hall that somebody drew in a spreadsheet is read as it stands there.
import { expect, test } from 'vitest';
import { isDrawn, tableOfDrawing } from './drawn';
import { tableOf } from '$admin/shared/spreadsheets/table';

const names = { section: 'Stalls', usual: 'Standard', category: (n: number) => `Category ${n}` };
const seats = (text: string) => tableOfDrawing(tableOf(text), names).slice(1).map(({ cells }) => cells.join(' '));

test('seats stand where they are drawn, in rows that are named beside them', () => {
  const text = 'Saalplan 2026;;;;;;\n;;BÜHNE;;;;\nReihe A;1;2;;3;4;5\n;;;;;;\nReihe B;1;2;;3;4;5\nBalkon;;;;;;\nC;;1;2;3;4;5\nSumme;15;;;;;\n';
  expect([isDrawn(tableOf(text)), isDrawn(tableOf('section;row;seat\nA;1;1\nA;1;2\n'))]).toEqual([true, false]);
  const all = seats(text);
  expect([all.length, all[0], all[2], all[5], all[10]]).toEqual([15, 'Stalls A 1 20 30', 'Stalls A 3 80 30', 'Stalls B 1 20 90', 'Balkon C 1 40 150']);
});

test('rows may be numbers on both sides, and the stage may be below', () => {
  const all = seats('3;6;5;4;3;2;1;3\n2;6;5;4;3;2;1;2\n1;6;5;4;3;2;1;1\n;;Stage;;;;;\n');
  expect([all.length, all.filter((seat) => / [123] [1-6] /.test(seat)).length]).toEqual([18, 18]);
  expect(all.at(-1)).toBe('Stalls 1 1 20 30');
  expect(all[0]).toBe('Stalls 3 6 120 90');
});

test('marks are seats too, and blocks that begin anew are sections', () => {
  expect(seats('A;x;x;x;x;x\nB;x;x;;x;x;x\n').filter((seat) => / 3 /.test(seat))).toEqual(['Stalls A 3 60 30', 'Stalls B 3 80 60']);
  expect(seats('A;1;2;3;;1;2;3\nB;1;2;3;;1;2;3\n').filter((seat) => / A 1 /.test(seat))).toEqual(['Stalls 1 A 1 20 30', 'Stalls 2 A 1 100 30']);
});

test('what is painted alike has one price, which a legend names', () => {
  const line = (at: number, cells: string, fills: string) => ({ line: at, cells: cells.split(';'), fills: fills.split(';') });
  const table = tableOfDrawing([line(1, 'A;1;2;3;4;5', ';red;red;red;red;red'), line(2, 'B;1;2;3;4;5', ';blue;blue;blue;blue;green'), line(4, ';Best seats', 'red;'), line(5, ';Good', ';blue')], names);
  expect(table[0]?.cells.at(-1)).toBe('category');
  expect([1, 6, 10].map((i) => table[i]?.cells.at(-1))).toEqual(['Best seats', 'Good', 'Category 3']);
});

const hall = (cell: (row: string, seat: number) => string) => ['A', 'BB'].map((row) => [1, 2, 0, 3, 4, 12].map((seat) => (seat ? cell(row, seat) : '')).join(',')).join('\n');

test.each(['', '-', ' ', ' - ', '.', '/'])('a cell may have the row and the number, with “%s” between them', (mark) => {
  const text = hall((row, seat) => `${row}${mark}${seat}`);
  expect(isDrawn(tableOf(text))).toBe(true);
  const all = seats(text);
  expect([all.length, all[1], all[2], all[9]]).toEqual([10, 'Stalls A 2 40 30', 'Stalls A 3 80 30', 'Stalls BB 12 120 60']);
});

test.each(['Best:#', 'Best: #', '# Best', '# (Best)', '#:Best', '"#\nBest"'])('%j has a price band, and other seats get the usual one', (form) => {
  const all = seats(hall((row, seat) => (row === 'A' ? form.replace('#', row + seat) : row + seat)));
  expect([all[0], all[5]]).toEqual(['Stalls A 1 20 30 Best', 'Stalls BB 1 20 60 Standard']);
});

test('beside named seats may stand their section, their row and their numbers, and a plus marks a wheelchair space', () => {
  const all = seats(',,1,2,3,4,5\nCircle,Row A,a1+,a2,a3,a4,a5\nCircle,,B1,B2,B3,B4,B5');
  expect([all.length, all[0], all[5]]).toEqual([10, 'Circle A 1 20 30 wheelchair', 'Circle B 1 20 60 ']);
});
