//! The rules that staff may set aside for a sale, and when to offer that.
import type { Schemas } from '$lib/api/client';
import type { Problem } from '$lib/api/problem';
import { GROUP_PLACES_MAX } from '$admin/kit/limits';

export type Override = 'before_sale' | 'after_sale' | 'group';
type Showtime = Pick<Schemas['Showtime'], 'state' | 'starts_at' | 'on_sale_from' | 'on_sale_until' | 'max_places_per_order'>;

/** The overrides that selling so many tickets would need now. */
export function needed(showtime: Showtime, tickets: number, now: number): Override[] {
  const isOpen = showtime.state === 'on_sale';
  const all: Override[] = [];
  if (showtime.state === 'closed' || (isOpen && now >= Date.parse(showtime.on_sale_until ?? showtime.starts_at))) all.push('after_sale');
  else if (isOpen && showtime.on_sale_from && now < Date.parse(showtime.on_sale_from)) all.push('before_sale');
  if (tickets > (showtime.max_places_per_order ?? GROUP_PLACES_MAX)) all.push('group');
  return all;
}

/** The override that would lift a refusal: the date may have changed since the page read it. */
export function lifting({ code, from, reason }: Pick<Problem, 'code' | 'from' | 'reason'>): Override | undefined {
  if (reason === 'sales-closed' || reason === 'date-mismatch') return undefined;
  if (code === 'not-on-sale') return from ? 'before_sale' : 'after_sale';
  return code === 'too-many-places' ? 'group' : undefined;
}
