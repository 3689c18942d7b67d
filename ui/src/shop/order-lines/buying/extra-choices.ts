// Which extras a buyer can choose for a performance, and how many.
import type { Schemas } from '$lib/api/client';
import { extrasOf } from '$domain/basket/tickets';

type Offered = Schemas['OfferedExtra'];
type Wanted = Schemas['WantedExtra'];
type Which = { id: string; variant: string | null };
export type Choice = Which & { price: Schemas['Money']; quantity: number };
export type Limit = 'closed' | 'sold_out' | 'all_taken' | 'per_ticket';
export type Row = {
  key: string;
  name: string;
  description: string;
  hasVariants?: boolean;
  isForEvent?: boolean;
  choices: Choice[];
  /** Why no more can be added. */
  limit?: Limit;
  /** How many more there are, if they are few. */
  few?: number;
};
export type Situation = {
  chosen: Wanted[];
  tickets: number;
  /** The lines of a hold. They are what is chosen, and the stock that is offered is already without them. */
  held?: Schemas['OrderLine'][];
  /** What was bought earlier for the same tickets. */
  owned?: Wanted[];
};

const FEW = 10;
const isSame = (a: Which | Wanted, b: Which | Wanted) => a.id === b.id && (a.variant ?? null) === (b.variant ?? null);
const total = (all: Wanted[]) => all.reduce((sum, { quantity }) => sum + quantity, 0);
const countOf = (all: Wanted[], id: string) => total(all.filter((one) => one.id === id));

/** The list with so many more, or fewer, of one extra. */
export function stepped(all: Wanted[], { id, variant }: Which, by: number): Wanted[] {
  const pick = { id, variant };
  const withIt = all.some((one) => isSame(one, pick)) ? all : [...all, { ...pick, quantity: 0 }];
  return withIt
    .map((one) => (isSame(one, pick) ? { ...one, quantity: one.quantity + by } : one))
    .filter(({ quantity }) => quantity > 0);
}

function rowOf(offer: Offered, { chosen, tickets, held, owned = [] }: Situation): Row {
  const { id, name, description, price, variants } = offer;
  const count = countOf(chosen, id);
  const left = (offer.left ?? Infinity) - (held ? 0 : count);
  const picks = variants.length ? variants : [{ name: null, price }];
  const choices = picks.map((one) => {
    const pick = { id, variant: one.name };
    return { ...pick, price: one.price ?? price, quantity: total(chosen.filter((other) => isSame(other, pick))) };
  });
  const row = {
    key: id,
    name,
    description,
    hasVariants: variants.length > 0,
    choices,
    ...(offer.whole_event ? { isForEvent: true } : {}),
  };
  if (!offer.on_sale) return { ...row, limit: 'closed' };
  if (left <= 0) return { ...row, limit: count ? 'all_taken' : 'sold_out' };
  if (offer.one_per_ticket && count + countOf(owned, id) >= tickets) return { ...row, limit: 'per_ticket' };
  return left <= FEW ? { ...row, few: left } : row;
}

export function rowsOf(offers: Offered[], situation: Situation): Row[] {
  const rows = offers.map((offer) => rowOf(offer, situation));
  // A hold keeps an extra that has been taken off sale, so the buyer must still be able to remove it.
  const withdrawn = (situation.held ?? []).flatMap(({ extra, variant = null, name, price, quantity }): Row[] => {
    const choice = { id: extra ?? '', variant, price, quantity };
    if (rows.some(({ choices }) => choices.some((one) => isSame(one, choice)))) return [];
    return [{ key: `${extra} ${variant}`, name, description: '', choices: [choice], limit: 'closed' }];
  });
  return [...rows, ...withdrawn];
}

/** The extras that an order and those that add to it have for a performance, paid or not. */
export const ownedAt = (order: Pick<Schemas['Order'], 'lines' | 'additions' | 'state'>, showtime: string): Wanted[] =>
  [order, ...(order.additions ?? [])]
    .filter(({ state }) => !['cancelled', 'failed', 'refunded'].includes(state))
    .flatMap(({ lines }) => extrasOf(lines?.filter((line) => line.showtime === showtime)));

/** The part of a choice without a hold that can still be bought. */
export function stillAvailable(offers: Offered[], chosen: Wanted[], tickets: number): Wanted[] {
  const kept: Wanted[] = [];
  for (const one of chosen) {
    const offer = offers.find(({ id, on_sale }) => id === one.id && on_sale);
    if (!offer) continue;
    const exists = offer.variants.length ? offer.variants.some(({ name }) => name === one.variant) : !one.variant;
    const most = Math.min(offer.left ?? Infinity, offer.one_per_ticket ? tickets : Infinity);
    const quantity = Math.min(one.quantity, most - countOf(kept, one.id));
    if (exists && quantity > 0) kept.push({ ...one, quantity });
  }
  return kept;
}

/** The ids of the extras of which fewer can be bought than were chosen. */
export const lacking = (chosen: Wanted[], available: Wanted[]): string[] =>
  [...new Set(chosen.map(({ id }) => id))].filter((id) => countOf(available, id) < countOf(chosen, id));
