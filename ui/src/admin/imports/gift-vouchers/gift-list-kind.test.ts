import { expect, test } from 'vitest';
import { columnsIn } from '$admin/imports/lists/columns';
import { opened } from '$admin/imports/lists/open-for-tests';
import { rowsIn } from '$admin/imports/lists/read-rows';
import { linesOfTemplate, TEMPLATES } from '$admin/imports/lists/template';
import { LEAVE_OUT } from '$admin/imports/lists/values';
import { gifts, type Row, type Settings } from './gift-list-kind';

const kind = (settings: Partial<Settings> = {}) =>
  gifts('2027-01-08', { currency: 'EUR', isCredit: false, ...settings });
const open = (...text: string[]) => opened(kind(), ...text);
function tell({ refused, isCredit, details, voucher: { code, balance, blocked, note } }: Row): string {
  const parts = [code, balance.amount, balance.currency, blocked && 'blocked', isCredit && `of ${details.name}`];
  return refused ?? [...parts, note && `(${note})`].filter(Boolean).join(' ');
}
function read(text: string[], settings: Partial<Settings> = {}): string[] {
  const list = opened(kind(settings), ...text);
  expect(list.questions()).toEqual([]);
  return list.rows().map(tell);
}

test.each(['en', 'de', 'tr'])('the template in %s needs no question', (language) => {
  expect(read(linesOfTemplate(TEMPLATES.gifts, language))).toEqual([
    '7K4M-92XD-PQ3T 3550 EUR (Raffle prize)',
    '1200 EUR of Ada Lovelace (Cancelled concert)',
  ]);
});

test('Usher’s own export needs no question', () => {
  const issued = '2026-12-01T10:00:00Z';
  expect(
    read([
      'Code,State,Currency,Amount,Balance,Issued,Customer ID,Note,Name,Email,Phone,Postal address,Customer number',
      `AAA-1,active,GBP,50.00,46.50,${issued},,Cancelled show,,,,,`,
      `AAA-2,blocked,EUR,50.00,50.00,${issued},,,,,,,`,
      `AAA-3,voided,EUR,50.00,0.00,${issued},,,,,,,`,
      `AAA-4,replaced,EUR,50.00,0.00,${issued},,,,,,,`,
      `AAA-5,active,EUR,20.00,20.00,${issued},cus_01abc,,Bea Lark,bea@example.org,,,7`,
    ]),
  ).toEqual([
    'AAA-1 4650 GBP (Cancelled show)',
    'AAA-2 5000 EUR blocked',
    'spent',
    'spent',
    'AAA-5 2000 EUR of Bea Lark',
  ]);
});

test.each([
  ['Gift card number,Initial balance,Current balance', 'ABC,50,12.50'],
  ['Voucher code,Value,Redeemed,Remaining value', 'ABC,50,37.50,12.50'],
  ['Code,Amount,Issued', 'ABC,12.50,46023'],
  ['Gutscheinnummer;Wert;Restwert', 'ABC;50,00 €;12,50 €'],
  ['Gutschein-Code;Ursprüngliches Guthaben;Guthaben', 'ABC;50;12,5'],
  ['Hediye çeki kodu;Tutar;Kalan tutar', 'ABC;50;12,50'],
])('%s says what is left', (...text) => {
  expect(read(text)).toEqual(['ABC 1250 EUR']);
});

test.each([
  ['Code,Amount,Value', 'ABC,50,12.50', ['Amount', 'Value']],
  ['Code,Amount,Redeemed', 'ABC,50,37.50', ['Amount', 'Redeemed']],
  ['Code,Balance,Credit', 'ABC,50,12.50', ['Balance', 'Credit']],
  ['Code,Original value', 'ABC,50', ['Original value']],
  ['Voucher,Balance', 'ABC,50', ['Voucher']],
])('%s is asked about', (headings, line, asked) => {
  expect(open(headings, line).questions()).toEqual(asked);
});

test('a status is asked about unless it is plain', () => {
  const list = open('Code,Balance,Status', 'AAA,5,Active', 'BBB,5,Expired', 'CCC,5,Lost', 'DDD,5,Cancelled');
  expect(list.questions()).toEqual(['Expired', 'Lost']);
  list.answer({ Expired: LEAVE_OUT, Lost: 'blocked' });
  expect(list.rows().map(tell)).toEqual(['AAA 500 EUR', 'left_out', 'CCC 500 EUR blocked', 'left_out']);
});

test('“State” beside a town is part of the address', () => {
  const [row] = open('Name,Street,City,State,Credit', 'Bo Carr,1 Elm St,Salem,OR,5').rows();
  expect(row?.details.postal_address).toContain('OR');
});

test('expired vouchers are left out if staff say so', () => {
  const text = ['Code;Guthaben;Gültig bis', 'AAA;5;07.01.2027', 'BBB;5;08.01.2027', 'CCC;5;2025', 'DDD;5;nie'];
  expect(read(text, { expired: 'leave_out' })).toEqual(['expired', 'BBB 500 EUR', 'expired', 'DDD 500 EUR']);
  expect(read(text, { expired: 'import' })).not.toContain('expired');
});

test('a name beside a code goes into the note, unless staff say that it is credit', () => {
  const text = ['Code,Balance,Purchaser,Email', 'AAA,5,Ann Birch,ann@', ',7,Bo Carr,bo@example.org'];
  expect(read(text)).toEqual(['AAA 500 EUR (Ann Birch)', '700 EUR of Bo Carr']);
  expect(read(text, { isCredit: true })).toEqual(['email', '700 EUR of Bo Carr']);
});

test('codes are kept as they are printed, and rounded ones are refused', () => {
  const codes = ['007123', '1234 5678 90', 'SUM-2026', '1.234567890123E12', '1.23457E+12', '1.23456789012345E15'];
  expect(read(['Code,Balance', ...codes.map((code) => `${code},5`), 'Total,30'])).toEqual([
    '007123 500 EUR',
    '1234-5678-90 500 EUR',
    'SUM-2026 500 EUR',
    '1234567890123 500 EUR',
    'rounded',
    'rounded',
  ]);
});

test('a heading between the lines is reported as one', () => {
  expect(read(['Code,Balance', 'AAA,5', 'Christmas', 'Code,Balance'])).toEqual(['AAA 500 EUR', 'heading', 'heading']);
});

test('a long note is shortened, so that its balance is not refused', () => {
  expect(open('Code,Balance,Note', `AAA,5,${'word '.repeat(99)}`).rows()[0]?.voucher.note).toHaveLength(200);
});

test('a voucher that is struck through is left out', () => {
  const lines = [
    { line: 1, cells: ['Code', 'Balance'] },
    { line: 2, cells: ['AAA', '5'], struck: true },
  ];
  const columns = columnsIn(kind(), lines, 1);
  expect(rowsIn(kind(), { lines, header: 1, columns, mappings: [], first: 'day' }).map(tell)).toEqual(['hidden']);
});

test('lines with nothing left are not sent, and an unreadable balance is reported', () => {
  const rows = open('Code,Balance', 'AAA,0.00', 'BBB,?', 'CCC,5').rows();
  const run = kind().start(rows, { preview: true, households: true });
  expect([run.rows.map(tell), run.refused.map(tell)]).toEqual([['CCC 500 EUR'], ['balance']]);
});
