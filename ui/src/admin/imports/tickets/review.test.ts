//! Quantities, statuses and prices are read under the headings of other ticket systems, and nothing is dropped silently.
import { describe, expect, test } from 'vitest';
import { tableOf } from '$admin/shared/spreadsheets/table';
import { isBinary } from '$admin/shared/spreadsheets/text';
import { columnsIn, MEANT, ticketOf, ticketsIn } from '$admin/shared/spreadsheets/columns';
import { type Answers, rangesOf } from './review';
import { meaningOf } from '$admin/shared/spreadsheets/statuses';
import { read } from './testing';

/** The number of tickets, what they cost, and the number of open questions. */
function totals(file: string, answers?: Answers): [number, number, number] {
  const { sold, open } = read(file, answers).review;
  const paid = sold.reduce((sum, { price, count, covers }) => sum + (Number(price) * count) / covers, 0);
  return [ticketsIn(sold), paid, open];
}

describe('quantities', () => {
  test.each(['Quantity', 'Qty', 'Ticket quantity', 'No. of tickets', '# of Tickets', 'Anzahl', 'Menge', 'Adet'])(
    'are read from "%s"',
    (heading) => expect(totals(`Order,Name,${heading}\n1,Ada,3\n2,Ben,2.0`)).toEqual([5, 0, 0]),
  );

  test.each(['two', '-1', '0', '1.5', '1.000', ''])('"%s" is sent as 0, which the server reports', (quantity) => {
    const [entry] = read(`Order,Name,Quantity\n1,Ada,${quantity}`).review.sold;
    expect(entry && ticketOf(entry, undefined).quantity).toBe(0);
  });

  test("are asked about if they may be the order's", () => {
    const file = 'Order,Barcode,Quantity\n1,A,2\n1,B,2\n2,C,1';
    expect([totals(file)[2], totals(file, { quantityFor: 'order' })]).toEqual([1, [3, 0, 0]]);
  });

  test('go to the seats and codes that a line lists', () => {
    const { sold, sharedCodes } = read('Order;Qty;Row;Seat;Code;Total\n1;2;A;5, 7;X, Y;30\n2;2;B;1-2;Z;50').review;
    const tickets = sold.map(({ seat, code, covers }) => `${seat} ${code} ${covers}`);
    expect([tickets, rangesOf(sharedCodes)]).toEqual([['5 X 2', '7 Y 2', '1 Z 2', '2  2'], '3']);
  });
});

describe('statuses', () => {
  test.each([
    ['sold', ['Attending', 'Checked In', 'PAYMENT_RECEIVED', 'Completed - Paid', 'Gültig', 'ÖDENDİ']],
    ['unsold', ['Not Attending', 'pending (approval pending)', 'Returned', 'Reserviert', 'İptal']],
    ['unpaid', ['AWAITING_PAYMENT', 'pending (confirmed)', 'Invoiced', 'Offen', 'Ödenmedi']],
    ['unknown', ['Partially refunded', 'Refund requested', 'Not confirmed', 'Transferred', 'Paid, disputed', '3']],
  ])('that are %s', (meaning, statuses) => expect(statuses.filter((of) => meaningOf(of) !== meaning)).toEqual([]));

  test('that are unknown or empty do not count until staff say so', () => {
    const file = 'Order,Attendee Status\n1,Attending\n2,Not Attending\n3,Moved\n4,\n5,constructor';
    expect(totals(file)).toEqual([1, 0, 3]);
    expect(totals(file, { statuses: { Moved: 'sold', '': 'unsold', constructor: 'unsold' as const } })).toEqual([
      2, 0, 0,
    ]);
  });

  test.each([
    ['Status,Payment Status', 'COMPLETED,PAYMENT_RECEIVED', 'COMPLETED,PAYMENT_FAILED', 0],
    ['Status,Refund Status', 'COMPLETED,', 'COMPLETED,REFUNDED', 0],
    ['Zahlungsstatus', 'bezahlt', 'erstattet', 0],
    ['Order cancelled', '0', '1', 0],
    ['Cancelled at', '', '2026-11-02 10:00', 0],
    ['Valid', 'Yes', 'No', 0],
    ['Total Refunded', '0.00', '5.00', 1],
    ['Is Partially Refunded', 'FALSE', 'TRUE', 1],
  ])('are read from "%s"', (headings, sold, other, open) => {
    expect(totals(`Order,Name,${headings}\n1,Ada,${sold}\n2,Ben,${other}`)).toEqual([1, 0, open]);
  });

  test('are not read from an address or from check-ins', () => {
    expect(totals('Order,Name,State,Check-in status\n1,Ada,NY,Pending')).toEqual([1, 0, 0]);
  });

  test('are asked about if a code is both sold and refunded', () => {
    expect(totals('Code,Status\nA,Sold\nB,Sold\nA,Returned')).toEqual([1, 0, 1]);
  });
});

describe('prices', () => {
  test.each(['Total Paid', 'Amount paid', 'Price paid', 'Gross sales', 'Order total', 'Gesamtbetrag in EUR', 'Tutar'])(
    'are read from "%s"',
    (heading) => expect(totals(`Order,Name,${heading}\n1,Ada,12.50\n2,Ben,Free`)).toEqual([2, 12.5, 0]),
  );

  test.each([
    ['Quantity,Total Paid', '1,3,45\n2,2,40', [5, 85, 0]],
    ['Quantity,Unit price', '1,3,15\n2,2,20', [5, 85, 0]],
    ['Quantity,Price', '1,3,20\n2,2,20', [5, 100, 0]],
    ['Quantity,Price', '1,3,60\n2,2,40', [5, 260, 1]],
    ['Price,Total Paid', '1,20,12.5\n2,20,0', [2, 12.5, 1]],
    ['Price,Total Paid', '1,20,\n2,20,', [2, 40, 0]],
    ['Code,Order total', '1,A,30\n1,B,30\n2,C,40\n2,D,', [4, 70, 0]],
    ['Code,Total Paid', '1,A,30\n1,B,10', [2, 40, 0]],
    ['Code,Total Paid', '1,A,30\n1,B,30', [2, 60, 1]],
    ['Status,Order total', '1,paid,30\n1,refunded,30', [1, 15, 0]],
  ])('under "%s" in %j', (headings, lines, expected) =>
    expect(totals(`Order,${headings}\n${lines}`)).toEqual(expected),
  );

  test('are for what staff say', () => {
    expect(totals('Order,Qty,Price\n1,3,60\n2,2,40', { priceFor: 'line' })).toEqual([5, 100, 0]);
  });

  test('keep their currency', () => {
    const { sold } = read('Order,Price (CHF),Currency\n1,5,usd\n2,£5,\n3,5,').review;
    expect(sold.map(({ currency }) => currency)).toEqual(['USD', 'GBP', 'CHF']);
  });

  test('come from the column that staff chose before', () => {
    expect(columnsIn(['Total Paid', 'Net'], { net: 'price' })).toEqual(['', 'price']);
  });
});

describe('what is left out', () => {
  test('is named', () => {
    const file = 'Sales\nOrder,Name,Notes,\n1,Ada,Aisle\n2,Ben,,,extra\nTotal (2 orders)\nExported on 1 May';
    const { ignored, skipped, isWhole } = read(file).review;
    expect(ignored.map(({ at, heading }) => heading || at)).toEqual(['Notes', 4]);
    expect([rangesOf(skipped.map(({ line }) => line)), isWhole]).toEqual(['1, 5–6', false]);
    expect(read('Order,Name\n1,Ada').review.isWhole).toBe(true);
  });

  test('is asked about if it looks like a quantity or a status', () => {
    const file = 'Order,Name,Guests,Notes\n1,Ada,3,\n2,Ben,1,Refunded';
    expect(read(file).review.suspects.map(({ suspected }) => suspected)).toEqual(['quantity', 'status']);
    expect(totals(file, { ignored: [2, 3] })).toEqual([2, 0, 0]);
  });

  test('is asked about if it looks like what was paid, and a discount is no ticket type', () => {
    const { ignored } = read('Order,Price,Discount,Customer paid\n1,20.00,5.00,15.00').review;
    expect(ignored.map(({ heading, suspected }) => suspected ?? heading)).toEqual(['Discount', 'price']);
  });

  test('includes the lines after a quotation mark that is not closed', () => {
    expect(read('Order,Name,Notes\n1,Ada,"Aisle\n2,Ben,').review.swallowed).toEqual([2]);
  });

  test.each(['hidden', 'struck'] as const)('includes %s lines, unless staff want them', (mark) => {
    const lines = tableOf('Order,Name\n1,Ada\n2,Ben', MEANT).map((of) => ({ ...of, [mark]: of.line === 3 }));
    const [before, after] = [read(lines).review, read(lines, { [mark]: true }).review];
    expect([before.sold.length, before.open, before.marks]).toEqual([1, 1, [{ mark, lines: [3] }]]);
    expect([after.sold.length, after.open]).toEqual([2, 0]);
  });
});

test('a picture or a PDF is not taken for a table', () => {
  const files = ['\x89PNG\r\n\x1a\n\0\0\0\rIHDR', '%PDF-1.7\n1 0 obj', `${'Order\tName\r\n'.repeat(9)}1\tAda\0\x1a`];
  expect(files.map(isBinary)).toEqual([true, true, false]);
});
