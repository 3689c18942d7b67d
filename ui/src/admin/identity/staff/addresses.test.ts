import { expect, test } from 'vitest';
import { addressesOf } from './addresses';

test('addresses are found however they are pasted, each once', () => {
  expect(addressesOf(' ada@example.org, Grace Hopper <grace@example.org>;\nLIN@example.org lin@example.org\n')).toEqual({ good: ['ada@example.org', 'grace@example.org', 'lin@example.org'], wrong: [] });
  expect(addressesOf('')).toEqual({ good: [], wrong: [] });
});

test('what is no address is named', () => {
  expect(addressesOf('ada@example, ada@example.org, Grace')).toEqual({ good: ['ada@example.org'], wrong: ['ada@example', 'Grace'] });
});
