import { expect, test } from 'vitest';
import { tablesOf } from './file';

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
