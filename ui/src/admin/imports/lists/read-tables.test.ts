import { expect, test } from 'vitest';
import { tablesOf } from './read-tables';

const fileOf = (bytes: string) => new Blob([Uint8Array.from(bytes, (byte) => byte.charCodeAt(0))]);

test('the code page is the one under which most headings are recognised', async () => {
  const turkish = fileOf('Ad\xfd;Soyad\xfd;E-posta\nAy\xfee;Bir;a@example.org');
  expect((await tablesOf(turkish, 'en')).page).toBe('windows-1254');
  expect((await tablesOf(turkish, 'en', 'windows-1252')).page).toBe('windows-1252');
  expect((await tablesOf(fileOf('Ad;E-posta;B\xfclten \xddstemiyor\nCan;;Evet'), 'de')).page).toBe('windows-1254');
});

test('if the headings do not tell, it is the usual one of the language', async () => {
  const file = fileOf('Name;Stra\xdfe\nJ\xf6rg;Weg 1');
  expect((await tablesOf(file, 'en')).page).toBe('windows-1252');
  expect((await tablesOf(file, 'tr')).page).toBe('windows-1254');
});

test.each([
  ['cp850', 'Jürgen Größe', 'J\x81rgen Gr\x94\xe1e'],
  ['macintosh', 'Jürgen Größe', 'J\x9frgen Gr\x9a\xa7e'],
  ['macintosh', 'Bo Müller', 'Bo M\x9fller'],
  ['windows-1250', 'Małgorzata Wąs', 'Ma\xb3gorzata W\xb9s'],
  ['windows-1252', 'Zoë O´Neill £5', 'Zo\xeb O\xb4Neill \xa35'],
])('%s is found by the letters in “%s”', async (page, name, bytes) => {
  const tables = await tablesOf(fileOf(`Name;Email\n${bytes};a@example.org`), 'en');
  expect([tables.page, tables.sheets[0]?.lines[1]?.cells[0]]).toEqual([page, name]);
});
