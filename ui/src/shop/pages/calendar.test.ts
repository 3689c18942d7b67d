//! The calendar's entry is one that calendars read.
import { expect, test } from 'vitest';
import { reminder } from './calendar';

const sale = { name: 'sale-sho_1', title: `Winter; a tale, \\ told\n${'ä'.repeat(60)}`, at: '2026-12-01T19:00:00.000Z', url: 'https://x/s/sho_1' };

test('its name stays the same and its time is in UTC', () => {
  const text = reminder(sale, '2026-11-23T12:00:00.000Z');
  expect(text).toContain('UID:sale-sho_1@usher\r\n');
  expect(text).toContain('DTSTART:20261201T190000Z\r\n');
});

test('texts are escaped, and lines folded between characters', () => {
  const text = reminder(sale, '2026-11-23T12:00:00.000Z');
  for (const line of text.split('\r\n')) expect(new TextEncoder().encode(line).length).toBeLessThanOrEqual(75);
  expect(text.replaceAll('\r\n ', '')).toContain(`SUMMARY:Winter\\; a tale\\, \\\\ told\\n${'ä'.repeat(60)}\r\n`);
});
