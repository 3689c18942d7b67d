import { expect, test } from 'vitest';
import { mistakeIn, withScheme } from './web-address';

test.each([
  ['', undefined],
  ['lantern.example/visit', undefined],
  ['http://lantern.example', undefined],
  ['htps://lantern.example', { kind: 'start', typed: 'htps://' }],
  ['https:/lantern.example', { kind: 'start', typed: 'https:/' }],
  ['https//lantern.example', { kind: 'start', typed: 'https//' }],
  ['mailto:box@lantern.example', { kind: 'start', typed: 'mailto:' }],
  ['lantern.example/your visit', { kind: 'space' }],
  ['https://', { kind: 'site' }],
])('the mistake in "%s" is named', (typed, mistake) => expect(mistakeIn(withScheme(typed))).toEqual(mistake));
