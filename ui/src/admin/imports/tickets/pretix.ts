//! Turns pretix' export "Order data (JSON)" into a table. It names seats only by their id in the seating plan, has no currency or time
//! zone, and has dates and venues only for an event series. Pure.
import type { Line } from '$admin/shared/spreadsheets/table';
import type { Column } from '$admin/shared/spreadsheets/columns';

type Named = { id: number; name?: unknown; admission?: boolean; variations?: Named[]; date_from?: string | null; location?: string | null };
type Position = {
  item?: number; variation?: number | null; subevent?: number | null; seat?: string | null; price?: unknown; attendee_name?: string | null; attendee_email?: string | null; secret?: string;
  addon_to?: number | null; blocked?: string[] | null;
};
type Order = { code?: string; status?: string; testmode?: boolean; require_approval?: boolean; email?: string | null; user?: string | null; phone?: string | null; locale?: string | null; positions?: Position[] };
type Event = { name?: unknown; items?: Named[]; subevents?: Named[]; orders: Order[] };

const COLUMNS = ['code', 'order', 'event', 'date', 'venue', 'place', 'ticket_type', 'price', 'name', 'email', 'phone', 'language', 'status'] as const satisfies Column[];
type Cells = Partial<Record<(typeof COLUMNS)[number], unknown>>;
const STATUS: Record<string, string> = { p: 'paid', n: 'pending', e: 'expired', c: 'cancelled', r: 'refunded' };
/** pretix writes a missing phone number or location as `None`. */
const text = (value: unknown): string => (value === null || value === undefined || value === 'None' ? '' : String(value));

/** What is ordered but lets nobody in gets a status of its own, so that the user sees it and can still import it. */
function statusOf(order: Order, position: Position, item: Named | undefined): string {
  if (order.testmode) return 'test order';
  const status = STATUS[order.status ?? ''] ?? text(order.status);
  if (status === 'pending' && order.require_approval) return 'approval pending';
  if (status !== 'paid' && status !== 'pending') return status;
  if (position.blocked?.length) return 'blocked';
  if (position.seat) return status;
  return item?.admission === false ? 'merchandise' : position.addon_to ? 'add-on' : status;
}

function rowsOf({ name, items = [], subevents = [], orders }: Event): Cells[] {
  const dates = new Map(subevents.map((date) => [date.id, date]));
  const unsold = new Map(dates);
  // The location is free text, usually a name with the address below it.
  const show = (date: Named | undefined): Cells => ({ event: text(date?.name) || name, date: date?.date_from, venue: text(date?.location).trim().split(/[\r\n]/)[0] });
  // "Stalls" and "Circle" may both have a variation "Reduced".
  const isQualified = items.filter((item) => item.admission !== false && item.variations?.length).length > 1;
  const tickets = orders.flatMap((order) => (order.positions ?? []).map((position): Cells => {
    const item = items.find(({ id }) => id === position.item);
    const variation = item?.variations?.find(({ id }) => id === position.variation);
    const status = statusOf(order, position, item);
    if (status === 'paid') unsold.delete(position.subevent ?? 0);
    return {
      ...show(dates.get(position.subevent ?? 0)), code: position.secret, order: order.code, place: position.seat, price: position.price, status,
      ticket_type: variation && isQualified ? `${item?.name} – ${variation.name}` : (variation ?? item)?.name,
      name: position.attendee_name, email: order.email || order.user || position.attendee_email, phone: order.phone, language: order.locale,
    };
  }));
  return [...tickets, ...[...unsold.values()].map(show)];
}

/** The column names, the tickets, then the dates without tickets; nothing if it is not such a file. */
export function tableOfPretix(json: string): Line[] | undefined {
  try {
    const rows = rowsOf((JSON.parse(json) as { event: Event }).event).map((row) => COLUMNS.map((column) => text(row[column])));
    return [[...COLUMNS], ...rows].map((cells, i) => ({ line: i + 1, cells }));
  } catch {
    return undefined;
  }
}
