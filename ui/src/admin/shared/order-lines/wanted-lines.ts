// The extras, donations, memberships and gift voucher that a customer asks for at the desk.
import type { Schemas } from '$lib/api/client';
import type { Way } from '$admin/shared/tenders/tenders';

export type WantedLine = { name: string; quantity: number; price: number } & (
  | { kind: 'extra'; id: string; showtime: string; variant: string | undefined }
  | { kind: 'donation'; id: string }
  | { kind: 'membership'; id: string; isGift: boolean; message?: string | undefined }
  | { kind: 'gift_voucher'; message: string; code?: string | undefined }
);
export type LinesBody = Pick<Schemas['OrderBody'], 'extras' | 'donations' | 'memberships' | 'gift'>;
export type Obstacle = 'free' | 'invoice' | 'gift' | 'member';

export const totalOf = (lines: WantedLine[]): number =>
  lines.reduce((total, { price, quantity }) => total + price * quantity, 0);

/** Only takings can be free, put on an invoice, or refunded as anything but money. */
export const isTakings = (kind: string): boolean => kind === 'extra' || kind === 'membership';

/** The schemes that the customer joins or renews, as opposed to those that they give away. */
export const joinedIn = (lines: WantedLine[]): string[] =>
  lines.flatMap((line) => (line.kind === 'membership' && !line.isGift ? line.id : []));

export function bodyOf(lines: WantedLine[]): LinesBody {
  const body: LinesBody = {};
  for (const line of lines) {
    if (line.kind === 'gift_voucher') body.gift = { amount: line.price, message: line.message, code: line.code };
    else if (line.kind === 'donation') (body.donations ??= []).push({ fund: line.id, amount: line.price });
    else if (line.kind === 'membership')
      (body.memberships ??= []).push({ scheme: line.id, gift: line.isGift, message: line.message });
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
  if (lines.every(({ kind }) => isTakings(kind))) return undefined;
  if (uses('gift') && lines.some(({ kind }) => kind === 'gift_voucher')) return 'gift';
  return (['free', 'invoice'] as const).find(uses);
}
