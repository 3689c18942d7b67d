import { beforeAll, expect, test } from 'vitest';
import { setHouseZone } from '$admin/kit/time/days';
import { beginOf, bodyOf, type Draft, draftOf, EMPTY, fieldsOf, fits, groupsOf, momentOf, stateOf, type Voucher } from './voucher';

beforeAll(() => setHouseZone('Europe/Vienna'));
const made = (change: Partial<Voucher>): Voucher => ({ id: 'vch_1', organization: 'org_1', code: 'SUMMER-26', created_at: '2026-06-01T10:00:00Z', ended: false, uses: { held: 0, ordered: 0 }, ...change });

test('a voucher goes through the form unchanged', () => {
  const voucher = made({
    note: 'Press', discount: { amount: { amount: 1_250, currency: 'EUR' }, per: 'order' }, events: ['evt_1'], showtimes: ['sht_2', 'sht_3'], tiers: ['stalls'], ticket_types: ['full'],
    unlocks_hidden: true, block: 'blk_1', max_uses: 30, max_uses_per_buyer: 1, max_tickets: 2, valid_from: '2026-10-20T07:30:00.000Z', valid_until: '2026-10-25T23:00:00.000Z',
  });
  const { id: _id, organization: _of, code: _code, created_at: _at, ended: _ended, uses: _uses, ...body } = voucher;
  const draft = draftOf(voucher, { sht_2: 'evt_2', sht_3: 'evt_2' });
  expect(draft).toMatchObject({ kind: 'amount', value: '12.50', picks: [{ event: 'evt_1' }, { event: 'evt_2', dates: ['sht_2', 'sht_3'] }], from: '2026-10-20', fromTime: '09:30', until: '2026-10-25', untilTime: '' });
  expect(bodyOf(draft)).toEqual({ body, wrong: {} });
});

test('the last day counts whole, also when clocks change on it', () => {
  expect(momentOf('2026-10-25', '', true)).toBe('2026-10-25T23:00:00.000Z');
  expect(momentOf('2026-03-29', '', true)).toBe('2026-03-29T22:00:00.000Z');
  expect(momentOf('2026-03-29', '', false)).toBe('2026-03-28T23:00:00.000Z');
  expect([fieldsOf('2026-10-25T23:00:00.000Z', true), fieldsOf('2026-10-25T23:00:00.000Z', false), fieldsOf(null, true)]).toEqual([['2026-10-25', ''], ['2026-10-26', ''], ['', '']]);
});

test('what is wrong is named by its field', () => {
  const wrong = (change: Partial<Draft>) => Object.keys(bodyOf({ ...EMPTY, value: '20', ...change }).wrong);
  expect(wrong({})).toEqual([]);
  expect(wrong({ value: '' })).toEqual(['value']);
  expect(wrong({ value: '101' })).toEqual(['value']);
  expect(wrong({ kind: 'amount', value: '0' })).toEqual(['value']);
  expect(wrong({ kind: 'fixed', value: '0' })).toEqual([]);
  expect(wrong({ kind: 'none' })).toEqual([]);
  expect(wrong({ kind: 'none', unlocks: true })).toEqual([]);
  expect(wrong({ code: 'Süß' })).toEqual(['code']);
  expect(wrong({ many: true, count: '1001', prefix: 'a b' })).toEqual(['count', 'prefix']);
  expect(wrong({ uses: '0', tickets: '101' })).toEqual(['uses', 'tickets']);
  expect(wrong({ from: '2026-05-02', until: '2026-05-01' })).toEqual(['until']);
  expect(wrong({ from: '2026-05-01', until: '2026-05-01' })).toEqual([]);
});

test('a voucher is open unless something speaks against it', () => {
  const now = Date.parse('2026-06-15T00:00:00Z');
  const state = (change: Partial<Voucher>) => stateOf(made(change), now);
  expect(state({})).toBe('open');
  expect(state({ valid_from: '2026-07-01T00:00:00Z' })).toBe('later');
  expect(state({ valid_until: '2026-06-15T00:00:00Z' })).toBe('over');
  expect(state({ uses: { held: 1, ordered: 0, left: 0 } })).toBe('used');
  expect(state({ ended: true, valid_until: '2026-06-01T00:00:00Z' })).toBe('ended');
});

test('codes are found whatever case they are typed in', () => {
  expect([fits(made({}), ' summer'), fits(made({ note: 'For the press' }), 'PRESS'), fits(made({}), 'winter')]).toEqual([true, true, false]);
});

test('those that were made together are one line as long as they do the same', () => {
  const press = ['PRESS-AB12', 'PRESS-AC34', 'PRESS-BD56'].map((code, i) => made({ id: `vch_${i}`, code, note: 'Press', created_at: '2026-06-02T10:00:00Z' }));
  const groups = groupsOf([made({}), ...press.slice(0, 2), { ...(press[2] as Voucher), max_uses: 9 }]);
  expect(groups.map((group) => group.map((one) => one.code))).toEqual([['PRESS-AB12', 'PRESS-AC34'], ['PRESS-BD56'], ['SUMMER-26']]);
  expect([beginOf(press.map((one) => one.code as string)), beginOf(['AB12', 'AB34']), beginOf([])]).toEqual(['PRESS-', '', '']);
});

test.each(['12.5.0', '10%', '1,2,3', '12 apples', '1.000'])('“%s” is no amount', (value) => {
  expect(bodyOf({ ...EMPTY, kind: 'amount', value }).wrong).toEqual({ value: true });
});

test.each(['1.2.5', '€10', '0.020'])('“%s” is no percentage', (value) => {
  expect(bodyOf({ ...EMPTY, value }).wrong).toEqual({ value: true });
});

test.each(['12.5', '12,5 %', '%12,5'])('“%s” is a percentage', (value) => {
  expect(bodyOf({ ...EMPTY, value }).body.discount?.basis_points).toBe(1_250);
});
