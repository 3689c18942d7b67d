import { expect, test, vi } from 'vitest';
import type { Palette } from './canvas';
import { drawStageName } from './highlights';

/** Where the name of a stage of 200 by 40 pixels is centred, on a canvas of 300 by 300. */
function nameOfStageAt(left: number, top: number): number[] | undefined {
  const translate = vi.fn<(x: number, y: number) => void>();
  const known = { canvas: { width: 300, height: 300 }, measureText: () => ({ width: 60 }), translate };
  const context = new Proxy(known, { get: (_, name) => Reflect.get(known, name) ?? vi.fn() });
  drawStageName(context as unknown as CanvasRenderingContext2D, {} as Palette, 1, 'Stage', [
    [left, top],
    [left + 200, top + 40],
  ]);
  return translate.mock.calls[0];
}

test('the name of the stage is never cut by the edge of the map', () => {
  expect(nameOfStageAt(50, 20)).toEqual([150, 40]);
  expect(nameOfStageAt(-120, -25)).toEqual([50, 14]);
  expect(nameOfStageAt(50, -41)).toBeUndefined();
});
