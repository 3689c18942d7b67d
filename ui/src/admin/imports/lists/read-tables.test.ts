import { expect, test } from 'vitest';
import { PEOPLE, tablesOf } from './read-tables';

const fileOf = (bytes: string) => new Blob([Uint8Array.from(bytes, (byte) => byte.charCodeAt(0))]);

test('a file outside Unicode has no table until its character set is chosen', async () => {
  const file = fileOf('Ad\xfd;E-posta\nAy\xfee;a@example.org');
  expect((await tablesOf(file)).sheets).toBeUndefined();
  expect((await tablesOf(file, PEOPLE, 'windows-1254')).sheets?.[0]?.lines[1]?.cells[0]).toBe('Ayşe');
});

test.each([
  ['N\0a\0m\0e\0', /UTF-16/],
  ['Name,Notes\nJo,"two\nlines"\n"Al" Ash,\nBo,', /^Line 4 .*quotation mark/],
  ['Name,Notes\nJo,"never closed\nBo,', /^Line 2 .*quotation mark/],
  ['Name, Address\nJo, "3 Mill Road, Ely"', /^Line 2 .*quotation mark/],
])('%j is refused with its cause', async (bytes, cause) => {
  await expect(tablesOf(fileOf(bytes))).rejects.toThrow(cause);
});
