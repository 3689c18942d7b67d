//! Every language says everything, with the same values in it; money and dates are written as each has them.
import { expect, test, vi } from 'vitest';
import { date, dayKey, languageName, lasting, money, sum, time, yourTime } from './format';
import alertDe from '../pages/alert/de.json';
import alertEn from '../pages/alert/en.json';
import alertTr from '../pages/alert/tr.json';
import browseDe from '../pages/browse/de.json';
import browseEn from '../pages/browse/en.json';
import browseTr from '../pages/browse/tr.json';
import outDe from '../pages/unsubscribe/de.json';
import outEn from '../pages/unsubscribe/en.json';
import outTr from '../pages/unsubscribe/tr.json';
import basketDe from '../basket/basket-de.json';
import basketEn from '../basket/basket-en.json';
import basketTr from '../basket/basket-tr.json';
import refundDe from '../pages/order/refund-de.json';
import refundEn from '../pages/order/refund-en.json';
import refundTr from '../pages/order/refund-tr.json';
import lostDe from '../pages/lost-order/de.json';
import lostEn from '../pages/lost-order/en.json';
import lostTr from '../pages/lost-order/tr.json';
import figuresDe from '../pages/figures/de.json';
import figuresEn from '../pages/figures/en.json';
import figuresTr from '../pages/figures/tr.json';
import exchangeDe from '../pages/exchange/exchange-de.json';
import exchangeEn from '../pages/exchange/exchange-en.json';
import exchangeTr from '../pages/exchange/exchange-tr.json';
import de from './de.json';
import en from './en.json';
import accountEn from '../account/words/account-en.json';
import legalDe from '../legal/de.json';
import legalEn from '../legal/en.json';
import legalTr from '../legal/tr.json';
import passDe from '../pages/pass/de.json';
import passEn from '../pages/pass/en.json';
import passTr from '../pages/pass/tr.json';
import textDe from '../pages/texts/text-de.json';
import textEn from '../pages/texts/text-en.json';
import textTr from '../pages/texts/text-tr.json';
import tr from './tr.json';
import extraDe from '../admin/extra/de.json';
import extraEn from '../admin/extra/en.json';
import extraTr from '../admin/extra/tr.json';
import venueDe from '../admin/venue/de.json';
import venueEn from '../admin/venue/en.json';
import venueTr from '../admin/venue/tr.json';
import waitDe from '../pages/waitlist/de.json';
import waitEn from '../pages/waitlist/en.json';
import waitTr from '../pages/waitlist/tr.json';
import queueDe from '../pages/queue/de.json';
import queueEn from '../pages/queue/en.json';
import queueTr from '../pages/queue/tr.json';
import payDe from '../paying/paying-de.json';
import payEn from '../paying/paying-en.json';
import payTr from '../paying/paying-tr.json';
import seatsDe from '../pages/seats/seats-de.json';
import seatsEn from '../pages/seats/seats-en.json';
import seatsTr from '../pages/seats/seats-tr.json';
import widgetDe from '../widget/de.json';
import widgetEn from '../widget/en.json';
import widgetTr from '../widget/tr.json';
import { loadWords, say, setHasMailServer } from './words.svelte';

const values = (text: string) => [...new Set([...text.matchAll(/\{(\w+)\}/g)].map((m) => m[1]))].sort();

test.each([['de', de, en], ['tr', tr, en], ['de, of exchanges', exchangeDe, exchangeEn], ['tr, of exchanges', exchangeTr, exchangeEn], ['de, of filters', browseDe, browseEn], ['tr, of filters', browseTr, browseEn], ['de, of figures', figuresDe, figuresEn], ['tr, of figures', figuresTr, figuresEn], ['de, of the legal pages', legalDe, legalEn], ['tr, of the legal pages', legalTr, legalEn], ['de, of a lost order', lostDe, lostEn], ['tr, of a lost order', lostTr, lostEn], ['de, of seats', seatsDe, seatsEn], ['tr, of seats', seatsTr, seatsEn], ['de, of the basket', basketDe, basketEn], ['tr, of the basket', basketTr, basketEn], ['de, of refunds', refundDe, refundEn], ['tr, of refunds', refundTr, refundEn], ['de, of passing on', passDe, passEn], ['tr, of passing on', passTr, passEn], ['de, of the waitlist', waitDe, waitEn], ['tr, of the waitlist', waitTr, waitEn], ['de, of sale alerts', alertDe, alertEn], ['tr, of sale alerts', alertTr, alertEn], ['de, of unsubscribing', outDe, outEn], ['tr, of unsubscribing', outTr, outEn], ['de, of the queue', queueDe, queueEn], ['tr, of the queue', queueTr, queueEn], ['de, of paying', payDe, payEn], ['tr, of paying', payTr, payEn], ['de, of help', textDe, textEn], ['tr, of help', textTr, textEn], ['de, of extra dates', extraDe, extraEn], ['tr, of extra dates', extraTr, extraEn], ['de, of venues', venueDe, venueEn], ['tr, of venues', venueTr, venueEn], ['de, of the widget', widgetDe, widgetEn], ['tr, of the widget', widgetTr, widgetEn]])('%s says all that English says', (_, words, english) => {
  expect(Object.keys(words).sort()).toEqual(Object.keys(english).sort());
  for (const [key, text] of Object.entries(english)) expect([key, values((words as Record<string, string>)[key] ?? '')]).toEqual([key, values(text)]);
  for (const text of Object.values(words)) expect(text.trim().length).toBeGreaterThan(0);
});

test('pages that bring words of their own leave those of others as they are', () => {
  for (const words of [browseEn, exchangeEn, lostEn, seatsEn, basketEn, refundEn, legalEn, passEn, waitEn, textEn, accountEn, alertEn, outEn, payEn, queueEn, widgetEn]) expect(Object.keys(words).filter((key) => key in en)).toEqual([]);
});

test('counts have their form', async () => {
  await loadWords('en');
  expect([say('found', { n: 1 }), say('found', { n: 1_200 })]).toEqual(['1 event', '1,200 events']);
  await loadWords('de');
  expect(say('found', { n: 1_200 })).toBe('1.200 Veranstaltungen');
});

test('an e-mail is only promised if there is a mail server', async () => {
  await loadWords('en');
  setHasMailServer(false);
  expect(say('find.sent')).toContain('can’t send e-mails');
  setHasMailServer(true);
  expect(say('find.sent')).toContain('we’ll e-mail you');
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
