import { expect, test } from 'vitest';
import { isFound } from './search';

test.each([
  ['Abo', 'Große Bühne Abonnements', true],
  ['buhne abo', 'Große Bühne Abonnements', true],
  ['SALI', 'Salı Akşamları', true],
  ['2027', 'Season 2027/28', true],
  ['night', 'Midnight Jazz', false],
  ['tuesday jazz', 'Tuesday Nights', false],
])('“%s” in “%s”: %s', (search, text, expected) => expect(isFound(search, text)).toBe(expected));
