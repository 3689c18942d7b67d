import { expect, test } from 'vitest';
import { textOf } from './text';

const TABLE = 'Bereich;Reihe;Plätze\nRang;A;1\n';

const bytesOf = (text: string) => Uint8Array.from(text, (letter) => letter.charCodeAt(0)).buffer;
const utf8 = (text: string) => new TextEncoder().encode(text).buffer;
function utf16(text: string, isLittleEndian: boolean): ArrayBuffer {
  const view = new DataView(new ArrayBuffer(text.length * 2));
  for (let at = 0; at < text.length; at++) view.setUint16(at * 2, text.charCodeAt(at), isLittleEndian);
  return view.buffer;
}
function samplesOf(bytes: string): Record<string, string> {
  const readings = textOf(bytesOf(bytes)).charset?.readings ?? [];
  return Object.fromEntries(readings.map(({ charset, sample }) => [charset, sample]));
}

test('UTF-8, and UTF-16 with its mark, need no question', () => {
  const marked = `\ufeff${TABLE}`;
  for (const file of [utf8(TABLE), utf8(marked), utf16(marked, true), utf16(marked, false)]) {
    expect(textOf(file)).toEqual({ text: TABLE });
  }
});

test('UTF-16 without a mark, a file that belies its mark and a PDF are no text', () => {
  const files = [utf16(TABLE, true), utf16('Name\nJo', false), bytesOf('\xef\xbb\xbfJ\xf6rg'), bytesOf('%PDF-1.7\xe2')];
  for (const file of files) expect(textOf(file)).toEqual({});
});

test.each([
  ['windows-1252', 'Zoë O’Neill €5', 'Zo\xeb O\x92Neill \x805'],
  ['windows-1250', 'Łukasz Dvořák', '\xa3ukasz Dvo\xf8\xe1k'],
  ['macintosh', 'Jörg Bär', 'J\x9arg B\x8ar'],
  ['windows-1254', 'Ayşe Işık', 'Ay\xfee I\xfe\xfdk'],
  ['windows-1251', 'Иван', '\xc8\xe2\xe0\xed'],
])('a file in %s has no text until staff have recognised “%s”', (charset, name, bytes) => {
  const table = `Name;Seat\n"${bytes}";1`;
  expect(textOf(bytesOf(table)).text).toBeUndefined();
  expect(samplesOf(table)[charset]).toBe(name);
  expect(textOf(bytesOf(table), charset).text).toBe(`Name;Seat\n"${name}";1`);
});

test('the samples have the one name that tells two character sets apart, however late it comes', () => {
  const samples = samplesOf('Name\nM\xfcller\nB\xe4r\nJ\xf6rg\nGro\xdf\nRen\xe9\nZo\xeb\nAy\xfee');
  expect(samples['windows-1252']).toBe('Müller, Bär, Jörg, Groß, Zoë, Ayþe');
  expect(samples['windows-1254']).toBe('Müller, Bär, Jörg, Groß, Zoë, Ayşe');
});

test('a character set that lacks one of the bytes is not offered', () => {
  expect(samplesOf('Name\n\xd2scar')).not.toHaveProperty('windows-1253');
});

test('staff are asked about each file, because the next list may come from another region', () => {
  const western = bytesOf('Name,Email\nZo\xeb M\xfcller\nFran\xe7ois Lef\xe8vre');
  const central = bytesOf('Name,Email\nJi\xf8\xed Dvo\xf8\xe1k\n\xa3ukasz Wa\xb3\xeasa');
  expect(textOf(western, 'windows-1252').text).toContain('François Lefèvre');
  expect(textOf(central).text).toBeUndefined();
  expect(textOf(central, 'windows-1250').text).toContain('Łukasz Wałęsa');
});
