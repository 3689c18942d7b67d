import { expect, test } from 'vitest';
import { toneOf } from './logo-tone';

const COLOURS: Record<string, number[]> = {
  ' ': [0, 0, 0, 0],
  k: [0, 0, 0, 255],
  w: [255, 255, 255, 255],
  r: [224, 32, 64, 255],
};

function judge(...rows: string[]) {
  const pixels = [...rows.join('')].flatMap((pixel) => COLOURS[pixel] ?? []);
  const tone = toneOf(pixels, 5);
  return tone && { isPlain: tone.isPlain, onWhite: tone.showsOn('#ffffff'), onBlack: tone.showsOn('#000000') };
}

test('shapes of one colour each can be redrawn for a ground on which they do not show', () => {
  expect(judge('r kk ', 'r k  ')).toEqual({ isPlain: true, onWhite: true, onBlack: false });
  expect(judge(' www ', ' w   ')).toEqual({ isPlain: true, onWhite: false, onBlack: true });
});

test('white letters on a black shape are judged by the shape, and are not plain', () => {
  expect(judge(' kkk ', ' kwk ', ' kkk ')).toEqual({ isPlain: false, onWhite: true, onBlack: false });
});

test('a picture with its own background is left as it is', () => {
  expect(judge('wwwww', 'wkkkw')).toBeUndefined();
});
