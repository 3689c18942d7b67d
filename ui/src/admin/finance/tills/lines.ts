//! The calculations shown for a till, on the screen and in its closing report.
import { time } from '$lib/i18n/format';
import { amountIn, count, signedIn, taxRate } from '$admin/kit/money/format';
import type { Line } from '$admin/finance/books/lines';
import { methodName } from '$admin/kit/money/words';
import { houseZone } from '$admin/kit/time/days';
import { splitCount } from './cash';
import { byMethod, cardDifference, type Closing, net, takings, type Till } from './till';
import { word } from 'texts:admin-till';

/** The part of a closing that the clerk enters, so that a draft can be shown too. */
export type Draft = Pick<Closing, 'counted' | 'cash' | 'difference' | 'reason' | 'terminal' | 'card_reason' | 'stays'>;

function movementName({ reason, reversal, reversed }: Till['movements'][number]): string {
  return reversal ? word('till.move.reversal', { reason }) : reversed ? word('till.move.reversed', { reason }) : reason;
}

/** How the float became the cash that should be in the drawer. */
export function cashLines(till: Till): Line[] {
  const amount = amountIn(till.currency);
  const cash = byMethod(till, 'cash');
  return [
    { name: word('till.float.opening'), value: amount(till.float) },
    { name: word('till.cash.in', { n: cash.received_count }), value: amount(cash.received) },
    ...(cash.paid_out_count ? [{ name: word('till.cash.out', { n: cash.paid_out_count }), value: amount(-cash.paid_out) }] : []),
    ...till.movements.map((one) => ({ name: `${time(one.at, houseZone)} ${movementName(one)}`, value: amount(one.amount) })),
    { name: word('till.expected'), value: amount(till.expected_cash), total: true },
  ];
}

/** Selling a gift voucher brings in money but no takings. The API counts it as paid out in vouchers; here it gets its own line. */
export function methodLines(till: Till): Line[] {
  const amount = amountIn(till.currency);
  return [
    ...till.methods.flatMap((one) => {
      const paid = net(one) + (one.method === 'gift' ? till.gifts_sold : 0);
      return paid || one.received ? { name: methodName(one.method), value: amount(paid) } : [];
    }),
    ...(till.gifts_sold ? [{ name: word(till.gifts_sold > 0 ? 'till.gifts' : 'till.gifts.voided'), value: amount(-till.gifts_sold) }] : []),
    { name: word('till.takings'), value: amount(takings(till)), total: true },
    ...(till.donations ? [{ name: word('till.donations'), value: amount(till.donations) }] : []),
    ...(till.rounding ? [{ name: word('till.rounded'), value: amount(till.rounding) }] : []),
  ];
}

/** The blocks of the closing report. Empty ones are left out. */
export function reportBlocks(till: Till, closing: Draft): Line[][] {
  const [amount, signed] = [amountIn(till.currency), signedIn(till.currency)];
  const { terminal } = closing;
  const { pieces, other } = splitCount(closing.counted, till.currency);
  return [
    [
      { name: word('till.sales'), value: count(till.sales) },
      { name: word('till.tickets.sold'), value: count(till.tickets_sold) },
      { name: word('till.tickets.refunded'), value: count(till.tickets_refunded) },
    ],
    methodLines(till),
    till.taxes.map((one) => ({ name: word('till.tax', { rate: taxRate(one.rate), gross: amount(one.gross) }), value: amount(one.tax) })),
    cashLines(till),
    [
      ...pieces.map((one) => ({ name: `${count(one.count)} × ${amount(one.value, true)}`, value: amount(one.count * one.value) })),
      ...(other && pieces.length ? [{ name: word('till.count.other'), value: amount(other) }] : []),
      { name: word('till.counted'), value: amount(closing.cash), total: true },
      { name: word('till.difference'), value: signed(closing.difference), total: true },
    ],
    typeof terminal === 'number'
      ? [{ name: word('till.terminal'), value: amount(terminal) }, { name: word('till.terminal.difference'), value: signed(cardDifference(till, terminal)) }]
      : [],
    [{ name: word('till.stays'), value: amount(closing.stays) }, { name: word('till.safe'), value: amount(closing.cash - closing.stays) }],
  ].filter((block) => block.length);
}
