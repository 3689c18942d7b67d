import { expect, test } from 'vitest';
import { TICKETS } from '$admin/imports/tickets/ticket-file-format';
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

const UNCLOSED = 'Name;Email\n"Jo;jo@example.org\nAl;al@example.org\nBo;bo@example.org';

test.each([
  ['a line that names the separator', `sep=;\r\n${UNCLOSED}`, 3],
  ['such a line in quotation marks', `"sep=|"\n${UNCLOSED.replaceAll(';', '|')}`, 3],
  ['a byte order mark and such a line', `\xef\xbb\xbfsep=\t\n${UNCLOSED.replaceAll(';', '\t')}`, 3],
  ['a title', `Customers;\n\n${UNCLOSED}`, 4],
  ['the start of the file', '"Customers\nName;Email\nJo;jo@example.org', 1],
])('a stray quotation mark after %s is refused with its line', async (_, bytes, line) => {
  for (const format of [PEOPLE, TICKETS]) {
    await expect(tablesOf(fileOf(bytes), format)).rejects.toThrow(new RegExp(`^Line ${line} .*quotation mark`));
  }
});

test('a stray quotation mark is also refused once a character set is chosen', async () => {
  const file = fileOf(`sep=;\n${UNCLOSED.replace('Jo', 'J\xf6rg')}`);
  await expect(tablesOf(file, PEOPLE, 'windows-1252')).rejects.toThrow(/^Line 3 .*quotation mark/);
});
