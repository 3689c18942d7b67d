//! Ticked boxes become patterns, and patterns the same boxes again.
import { expect, test } from 'vitest';
import { expand, shorten } from './types';

test.each([[['*']], [['order.paid', 'ticket.*']], [['scan.*']], [[]]])('%j stays as it is', (patterns) => {
  expect(shorten(expand(patterns))).toEqual(patterns);
});

test('a group stands for all of its types', () => {
  expect(expand(['ticket.*', 'ticket.issued'])).toEqual(['ticket.issued', 'ticket.changed', 'ticket.voided']);
});
