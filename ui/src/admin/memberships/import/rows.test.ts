import { expect, test } from 'vitest';
import { columnsIn, rowsOf } from './rows';

function read(table: string[], usualDay = '') {
  const lines = table.map((text, nth) => ({ line: nth + 1, cells: text.split(';') }));
  const rows = rowsOf(lines, { header: 1, columns: columnsIn(lines, 1), first: 'day', usualDay });
  return rows.map(({ member, refused }) => refused ?? `${member.details.name} ${member.number} ${member.valid_until}`);
}

test.each(['31.12.2027', '31/12/2027', '12/31/2027', '2027-12-31', '31.12.27', '31 Dec 2027', '46752', '2027'])(
  '%s is a last day',
  (day) => {
    expect(read(['Mitglied;E-Mail;Mitgliedsnr.;Gültig bis', `Ada Byron;ada@example.org;007;${day}`])).toEqual([
      'Ada Byron 007 2027-12-31',
    ]);
  },
);

test('a line without a last day gets the usual one, and one with a wrong day does not', () => {
  const table = [
    'Name;Email;Membership number;Expiry date',
    'Ada Byron;ada@example.org;1;',
    'Bo Li;bo@example.org;2;31.02.2027',
  ];
  expect(read(table)).toEqual(['no_day', 'valid_until']);
  expect(read(table, '2027-06-30')).toEqual(['Ada Byron 1 2027-06-30', 'valid_until']);
});
