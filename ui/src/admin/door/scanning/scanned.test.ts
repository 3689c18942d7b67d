//! Codes of a scanner that believes in an American keyboard, as other layouts spell them.
import { expect, test } from 'vitest';
import { american, readings } from './scanned';

const CODE = 'USHER1:6BYZ QWA$%*+-./:M9';
/** The keys of a scanner that types a text, with Shift where an American keyboard needs it. */
function keysOf(text: string): { code: string; shiftKey: boolean }[] {
  const codes = ['Space', 'Minus', 'Equal', 'Semicolon', 'Period', 'Slash', ...[...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'].map((c) => `Key${c}`), ...[...'0123456789'].map((c) => `Digit${c}`)];
  const all = codes.flatMap((code) => [false, true].map((shiftKey) => ({ code, shiftKey })));
  return [...text].map((c) => all.find((key) => american(key) === c) as { code: string; shiftKey: boolean });
}

test('the keys say what a scanner meant, whatever the layout made of them', () => {
  const keys = keysOf(CODE).map(american).join('');
  expect(keys).toBe(CODE);
  // German, French and Turkish.
  for (const text of ['USHER1Ö6BZY QWA$%(`ß.-ÖM9', 'USHER&M§BYW AZQ4ù8=6:!M?ç', 'USHER1Ş6BYZ QWA+%(_*ç.ŞM9']) expect(readings(text, keys)).toEqual([CODE]);
});
test('both readings are tried where both may be codes', () => {
  expect(readings('USHER1:Z', 'USHER1:Y')).toEqual(['USHER1:Z', 'USHER1:Y']);
  expect(readings('USHER1:Z', 'USHER1:Z')).toEqual(['USHER1:Z']);
  expect(readings('usher1:z', 'USHER1:Z')).toEqual(['USHER1:Z']);
});
test('a number that was typed by hand is what it reads', () => {
  expect(readings('tkt_0y', 'tkt?0z')).toEqual(['tkt_0y']);
  expect(readings('tkt?0z', 'tkt_0y')).toEqual(['TKT_0Y']);
  expect(readings('WIFI:S:foyer', 'WIFI:S:foyer')).toEqual([]);
  expect([american({ code: 'ShiftLeft', shiftKey: true }), american({ code: 'Enter', shiftKey: false }), american({ code: '', shiftKey: false })]).toEqual(['', '', '']);
});
