import { expect, test } from 'vitest';
import { emptyRowDropper } from './sheets';

const FULL = '<row r="7"><c r="A7" s="1"/><c r="B7"><v>1</v></c></row>';

test.each([
  '<row r="5" ht="15" customHeight="1"/>',
  '<row r="5" spans="1:2"><c r="A5" s="1"/><c r="B5" s="1"></c></row>',
  '<x:row r="5"></x:row>',
])('a sheet does not grow with rows such as %s', (empty) => {
  const drop = emptyRowDropper();
  expect(drop(empty + FULL)).toBe(empty + FULL);
  drop(empty.repeat(5_000));
  expect(drop(empty + FULL + empty.repeat(5_000))).toBe(FULL);
  const split = [empty.slice(0, 12), empty.slice(12)];
  expect(split.map(drop)).toEqual(split);
});
