//! Seats that are beside each other are named together.
import { expect, test } from 'vitest';
import { loadWords } from '$lib/i18n/words.svelte';
import { inWords, rowsOf, seatNamed } from './rows';

test('seats are named by section and row; other labels stay whole', () => {
  expect(rowsOf(['Left Circle B-14', 'Left Circle B-15', 'Stalls C-1', 'Box 3'])).toEqual([
    { section: 'Left Circle', row: 'B', seats: ['14', '15'] }, { section: 'Stalls', row: 'C', seats: ['1'] }, { section: 'Box 3', row: '', seats: [] },
  ]);
});

test('seats are named in order, however they were chosen', () => {
  expect(rowsOf(['Stalls C-11', 'Stalls C-9', 'Stalls C-10'])[0]?.seats).toEqual(['9', '10', '11']);
});

test('a row is a line', async () => {
  await loadWords('en');
  expect(inWords(['Stalls C-7', 'Stalls C-8', 'Stalls D-1', 'Box 3'])).toEqual(['Stalls, Row C, Seats 7 and 8', 'Stalls, Row D, Seat 1', 'Box 3']);
  expect([seatNamed('Left Circle C-7'), seatNamed('Standing')]).toEqual([{ seat: 'Row C, Seat 7', section: 'Left Circle' }, { seat: 'Standing', section: '' }]);
});
