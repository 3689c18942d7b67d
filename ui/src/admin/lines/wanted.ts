// The extras, donations and gift voucher that a customer asks for at the desk.
import type { Schemas } from '../../api/client';
import type { Way } from '../paying/tenders';

export type WantedLine = { name: string; quantity: number; price: number } & (
  | { kind: 'extra'; id: string; showtime: string; variant: string | undefined }
  | { kind: 'donation'; id: string }
  | { kind: 'gift_voucher'; message: string }
);
export type LinesBody = Pick<Schemas['OrderBody'], 'extras' | 'donations' | 'gift'>;
export type Obstacle = 'free' | 'invoice' | 'gift';

export const totalOf = (lines: WantedLine[]): number =>
  lines.reduce((total, { price, quantity }) => total + price * quantity, 0);

export function bodyOf(lines: WantedLine[]): LinesBody {
  const body: LinesBody = {};
  for (const line of lines) {
    if (line.kind === 'gift_voucher') body.gift = { amount: line.price, message: line.message };
    else if (line.kind === 'donation') (body.donations ??= []).push({ fund: line.id, amount: line.price });
    else
      (body.extras ??= []).push({
        id: line.id,
        showtime: line.showtime,
        variant: line.variant,
        quantity: line.quantity,
      });
  }
  return body;
}

/** The way to pay that the server would refuse for these lines. */
export function obstacleOf(
  lines: Pick<WantedLine, 'kind'>[],
  { way, tenders }: { way: Way; tenders: { method: Way }[] },
): Obstacle | undefined {
  const uses = (method: Way) => way === method || tenders.some((tender) => tender.method === method);
  if (lines.every(({ kind }) => kind === 'extra')) return undefined;
  if (uses('gift') && lines.some(({ kind }) => kind === 'gift_voucher')) return 'gift';
  return (['free', 'invoice'] as const).find(uses);
}
