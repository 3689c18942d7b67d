import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { sheetsOf, withoutEmptyRows } from './sheets';

const FULL = '<row r="7"><c r="A7" s="1"/><c r="B7"><v>1</v></c></row>';

test.each([
  '<row r="5" ht="15" customHeight="1"/>',
  '<row r="5" spans="1:2"><c r="A5" s="1"/><c r="B5" s="1"></c></row>',
  '<x:row r="5"></x:row>',
])('a sheet does not grow with rows such as %s', (empty) => {
  expect(withoutEmptyRows(empty + FULL)).toBe(empty + FULL);
  expect(withoutEmptyRows(empty.repeat(5_000) + FULL + empty)).toBe(empty.repeat(2_000) + FULL);
});

test('a spreadsheet that would unpack to too much is refused', async () => {
  const { buffer } = zipSync({ 'content.xml': strToU8('<a/>') }, { level: 0 });
  const view = new DataView(buffer);
  // The last record says where the directory is, whose entry has the unpacked size.
  view.setUint32(view.getUint32(buffer.byteLength - 6, true) + 24, 2 ** 30, true);
  await expect(sheetsOf(buffer)).rejects.toMatchObject({ why: 'large' });
});

test('an old Excel file and another archive are told apart', async () => {
  await expect(sheetsOf(Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0, 0).buffer)).rejects.toMatchObject({ why: 'old' });
  await expect(sheetsOf(zipSync({ 'a.txt': strToU8('a') }).buffer)).rejects.toMatchObject({ why: 'other' });
});
