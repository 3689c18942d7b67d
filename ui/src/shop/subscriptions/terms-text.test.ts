import { expect, test } from 'vitest';
import { loadWords } from '$lib/i18n/words.svelte';
import { exchangeRule } from './terms-text';

test('a subscription’s terms say that each season ticket pays the exchange fee', async () => {
  await loadWords('en');
  const terms = (fee: number) => exchangeRule({ until_minutes_before_start: 0, fee }, { prices: [] });
  expect(terms(250)).toMatch(/€2.50 per exchange.* each season ticket/);
  expect(terms(0)).not.toMatch(/each season ticket/);
});
