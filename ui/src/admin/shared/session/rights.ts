// What each role may do. The server decides; the pages use this to leave out what it would refuse.
import type { Schemas } from '$lib/api/client';

export type Role = Schemas['Role'];

export const ROLES = ['scanner', 'box_office', 'accountant', 'staff', 'owner'] as const satisfies Role[];

const HOLDERS = {
  /** Scan tickets and see who has been admitted. */
  door: ['scanner', 'box_office', 'staff', 'owner'],
  /** Read orders, reservations, tills, gift vouchers, invoices, the outbox, waitlists and the staff catalogue. */
  orders: ['box_office', 'accountant', 'staff', 'owner'],
  /** Sell, reserve, change or refund one order, pay out, issue invoices, write the briefing and use one's own till. */
  sell: ['box_office', 'staff', 'owner'],
  /** Block and release seats. Doing so for several performances at once needs `manage`. */
  block: ['box_office', 'staff', 'owner'],
  /** Read reports, sales by day, months, exports, all tills, bank credits, disputes, payment alerts and lost sales. */
  finance: ['accountant', 'staff', 'owner'],
  /** Import statements, decide about bank credits, and record and reverse payments and payouts by bank transfer. */
  bank: ['accountant', 'staff', 'owner'],
  /** Change the catalogue and settings, e-mail audiences, import and erase. */
  manage: ['staff', 'owner'],
  /** Staff, keys, the audit log, and the accounts that receive money. */
  own: ['owner'],
} satisfies Record<string, Role[]>;

export type Right = keyof typeof HOLDERS;

export const hasRight = (role: Role | undefined, right: Right): boolean =>
  HOLDERS[right].some((holder) => holder === role);
