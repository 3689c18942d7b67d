import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { verdictOf } from './scan-outcome';

test('a refused card gets a reason of its own', () => {
  const verdicts = ['admitted', 'already_inside', 'replaced', 'void', 'wrong_showtime'] as const;
  expect(verdicts.map((verdict) => verdictOf({ verdict }))).toEqual(verdicts);
  expect(verdicts.map((verdict) => verdictOf({ verdict, card: true }))).toEqual([
    'admitted',
    'already_inside',
    'card.old',
    'card.void',
    'card.no_ticket',
  ]);
  const ticket = { holder: { name: 'Robin Ash' } } as Schemas['Scanned']['ticket'];
  expect(verdictOf({ verdict: 'replaced', card: true, ticket })).toBe('card.passed_on');
});
