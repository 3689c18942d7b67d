//! Counts, money and dates are written as each language has them.
import { expect, test, vi } from 'vitest';
import { date, dayKey, languageName, lasting, money, sum, time, yourTime } from './format';
import { addWords, loadWords, say, sayIf, setHasMailServer } from './words.svelte';

test('counts have their form', async () => {
  await loadWords('en');
  expect([say('found', { n: 1 }), say('found', { n: 1_200 })]).toEqual(['1 event', '1,200 events']);
  await loadWords('de');
  expect(say('found', { n: 1_200 })).toBe('1.200 Veranstaltungen');
});

test('an e-mail is only promised if there is a mail server', async () => {
  await loadWords('en');
  await addWords('sign-in');
  setHasMailServer(false);
  expect(sayIf('signin.lead')).toContain('can’t send e-mails');
  setHasMailServer(true);
  expect(sayIf('signin.lead')).toContain('We’ll e-mail you');
});

test('money has its currency’s digits', async () => {
  await loadWords('en');
  expect([money({ amount: 4_505, currency: 'EUR' }), money({ amount: 900, currency: 'JPY' }), money({ amount: 1_234, currency: 'KWD' }), money({ amount: 4_500, currency: 'EUR' }, true)]).toEqual(['€45.05', '¥900', 'KWD\u00a01.234', '€45']);
  // Browsers have no fillér and no fils, or think so: what is 100 times too much is bought by nobody.
  expect(['RSD', 'HUF', 'IQD', 'IDR'].map((currency) => money({ amount: 120_000, currency }))).toEqual(['RSD\u00a01,200.00', 'HUF\u00a01,200.00', 'IQD\u00a0120.000', 'IDR\u00a01,200.00']);
  expect(money({ amount: 120_000, currency: 'HUF' }, true)).toBe('HUF\u00a01,200');
  expect(sum([{ amount: 1, currency: 'EUR' }, { amount: 2, currency: 'EUR' }], 'EUR').amount).toBe(3);
});

test('how long something lasts is said in whole minutes, else in seconds', async () => {
  await loadWords('en');
  expect([lasting(60), lasting(300), lasting(90)]).toEqual(['1 minute', '5 minutes', '90 seconds']);
  await loadWords('de');
  expect([lasting(60), lasting(300)]).toEqual(['1 Minute', '5 Minuten']);
});

test('dates are in the venue’s time, across the change of clocks', async () => {
  await loadWords('en');
  expect([dayKey('2026-10-24T23:30:00Z', 'Europe/Vienna'), dayKey('2026-12-31T23:30:00Z', 'Europe/Vienna')]).toEqual(['2026-10-25', '2027-01-01']);
});

test('a time that there is twice says which of the two it is', async () => {
  await loadWords('en');
  const at = (when: string, zone: string) => date(when, zone, { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' });
  expect(['23:30', '00:30', '01:30', '02:30'].map((utc, n) => at(`2026-10-${n ? 25 : 24}T${utc}:00Z`, 'Europe/Vienna'))).toEqual(['01:30', '02:30 GMT+2', '02:30 GMT+1', '03:30']);
  // Half an hour at Lord Howe, and none where clocks jump ahead.
  expect([at('2026-04-04T14:45:00Z', 'Australia/Lord_Howe'), at('2026-04-04T15:15:00Z', 'Australia/Lord_Howe')]).toEqual(['01:45 GMT+11', '01:45 GMT+10:30']);
  expect([at('2026-03-29T00:30:00Z', 'Europe/Vienna'), at('2026-03-29T01:30:00Z', 'Europe/Vienna'), at('2026-10-25T01:30:00Z', 'Europe/London')]).toEqual(['01:30', '03:30', '01:30 GMT']);
});

test('what a browser does not know is shown all the same', async () => {
  await loadWords('en');
  const when = '2026-12-24T18:30:00Z';
  expect(time(when, 'Factory')).toMatch(/^(18:30|6:30 PM) UTC$/u);
  expect(dayKey(when, 'Factory')).toBe('2026-12-24');
  expect(() => yourTime(when, 'Mars/Olympus')).not.toThrow();
  expect([time('', 'UTC'), dayKey('', 'UTC'), languageName('x_y'), languageName('de')]).toEqual(['', '', 'x_y', 'German']);
});

test('a region that is no language tag is left out', async () => {
  await loadWords('de');
  // Some systems tell their browser such.
  vi.spyOn(navigator, 'languages', 'get').mockReturnValue(['de_AT@euro', 'de-AT']);
  expect(date('2026-01-24T18:30:00Z', 'UTC', { month: 'long' })).toBe('Jänner');
});
