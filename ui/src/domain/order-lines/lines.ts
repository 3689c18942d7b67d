// What an order sells beside places: extras, donations, memberships and a gift voucher.
import type { Schemas } from '$lib/api/client';
import { t } from 'texts:base';

type Line = Schemas['OrderLine'];
type Order = Pick<Schemas['Order'], 'lines' | 'gift'>;

/** An order from the gift voucher shop has a line too, but pages show its `gift` instead. */
export const linesOf = ({ lines, gift }: Order): Line[] => (gift ? [] : (lines ?? []));

/** The lines that are in the order's total, which a donated refund is not. */
export const chargedLines = (order: Order): Line[] => linesOf(order).filter(({ instead_of }) => !instead_of);

export const hasOnlyLines = (order: Order & Pick<Schemas['Order'], 'items'>): boolean =>
  !order.items.length && linesOf(order).length > 0;

export const giftLineOf = (order: Order): Line | undefined =>
  linesOf(order).find(({ kind }) => kind === 'gift_voucher');

/** The voucher among an order's lines, or the gift membership with that id, while it can be given away. */
export function printableGift(order: Order & Pick<Schemas['Order'], 'state'>, id?: string | null): Line | undefined {
  const line = id ? linesOf(order).find(({ membership }) => membership?.id === id) : giftLineOf(order);
  const isOpen = (line?.gift?.code || line?.membership?.gift_url) && !line.refunded;
  return isOpen && ['paid', 'partly_refunded'].includes(order.state) ? line : undefined;
}

export function lineName({
  kind,
  name,
  quantity,
  membership,
}: Pick<Line, 'kind' | 'name' | 'quantity' | 'membership'>): string {
  if (kind === 'gift_voucher') return t('gift');
  if (kind === 'membership') return t(membership?.gift ? 'membership.gift' : 'membership', { scheme: name });
  return kind === 'donation' ? t('donation', { fund: name }) : `${quantity} × ${name}`;
}

export const receiptLines = (order: Order): { name: string; total: Schemas['Money'] }[] =>
  chargedLines(order).map((line) => ({ name: lineName(line), total: line.total }));

/** The names of the lines that a refund or its preview returns, with their amounts. */
export const refundedLines = (
  order: Order,
  refunded: Schemas['RefundedLine'][] = [],
): { name: string; amount: Schemas['Money'] }[] =>
  refunded.flatMap(({ line, quantity, amount }) => {
    const found = linesOf(order).find((one) => one.line === line);
    return found ? { name: lineName({ ...found, quantity }), amount } : [];
  });

/** Whether the buyer donated the money of every refund, or of those for these tickets. */
export function isDonated({ refunds }: Pick<Schemas['Order'], 'refunds'>, tickets?: { id: string }[]): boolean {
  const own = refunds.filter((refund) => refund.tickets.some((id) => tickets?.some((one) => one.id === id) ?? true));
  return own.length > 0 && own.every(({ donated }) => donated);
}

/** Whether an order has anything for the components of this folder to show. */
export const showsLines = (order: Order & Pick<Schemas['Order'], 'additions'>): boolean =>
  linesOf(order).length > 0 || !!order.additions?.length;
