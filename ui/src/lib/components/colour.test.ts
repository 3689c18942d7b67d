import { expect, test } from 'vitest';
import { contrast, paperOf, readable } from './colour';

test('contrast is as WCAG has it', () => {
  expect(contrast('#ffffff', '#000000')).toBeCloseTo(21, 5);
  expect(contrast('#777777', '#ffffff')).toBeCloseTo(4.48, 2);
});

const PARTS = [0, 51, 102, 153, 204, 255];
const COLOURS = PARTS.flatMap((r) => PARTS.flatMap((g) => PARTS.map((b) => `#${[r, g, b].map((part) => part.toString(16).padStart(2, '0')).join('')}`)));

test('every colour can be read, on light and on dark pages', () => {
  for (const chosen of COLOURS) {
    for (const [on, ground] of [['light', '#fffdfc'], ['dark', '#150e12']] as const) {
      const { accent, ink, text } = readable(chosen, on);
      expect(contrast(text, ground), `${chosen} as text on ${on}`).toBeGreaterThanOrEqual(4.5);
      expect(contrast(accent, ink), `${chosen} on ${on}`).toBeGreaterThanOrEqual(4.5);
      expect(contrast(accent, ground), `${chosen} on ${on}`).toBeGreaterThanOrEqual(3);
    }
  }
});

test('what is printed on the paper of any poster can be read, and the paper has its hue', () => {
  for (const mean of COLOURS) {
    for (const [on, ink, dim] of [['light', '#21141a', '#574149'], ['dark', '#faf0ee', '#cdbcc2']] as const) {
      expect(contrast(paperOf(mean, on), ink), `${mean} on ${on}`).toBeGreaterThanOrEqual(7);
      expect(contrast(paperOf(mean, on), dim), `dim, ${mean} on ${on}`).toBeGreaterThanOrEqual(4.5);
    }
  }
  expect([paperOf('#808080', 'light'), paperOf('#0000ff', 'light'), paperOf('#8a5030', 'dark')]).toEqual(['#d9d9d9', '#c0c0f2', '#321c11']);
});

test('a colour that can be read stays as it was chosen', () => {
  expect(readable('#b3202e', 'light')).toEqual({ accent: '#b3202e', ink: '#ffffff', text: '#b3202e' });
});
