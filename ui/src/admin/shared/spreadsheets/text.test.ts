//! A file says the same, however it was saved.
import { expect, test } from 'vitest';
import { textOf } from './text';

const utf16 = (text: string, mark: boolean, little: boolean) => {
  const view = new DataView(new ArrayBuffer((text.length + Number(mark)) * 2));
  [...(mark ? '\ufeff' : ''), ...text].forEach((c, i) => view.setUint16(i * 2, c.charCodeAt(0), little));
  return view.buffer;
};
const SAID = 'Bereich;Reihe;Plätze\nRang;A;1\n';

test('marked or not, in UTF-8 or UTF-16', () => {
  const encoded = (text: string) => new TextEncoder().encode(text).buffer as ArrayBuffer;
  for (const file of [encoded(SAID), encoded(`\ufeff${SAID}`), ...[true, false].flatMap((mark) => [true, false].map((little) => utf16(SAID, mark, little)))]) expect(textOf(file, 'en')).toEqual({ text: SAID });
});
test('in a code page that is assumed, or chosen', () => {
  const file = Uint8Array.of(0xfe, 0x20, 0x41).buffer;
  expect(textOf(file, 'de')).toEqual({ text: 'þ A', page: 'windows-1252' });
  expect(textOf(file, 'tr')).toEqual({ text: 'ş A', page: 'windows-1254' });
  expect(textOf(file, 'tr', 'windows-1252').text).toBe('þ A');
});
