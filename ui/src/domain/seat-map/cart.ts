//! What the visitor has chosen and not yet held: seats with their kind of ticket, and places in areas. Pure; the page shows it.
import type { House, Money, Tier, TicketType } from './house';

export type Line = { key: string; seat?: number; area?: number; label: string; attributes: number; tier: Tier; type: TicketType; quantity: number };
type Priced = { type: Pick<TicketType, 'total' | 'further'>; quantity: number };

const NOTHING: Money = { amount: 0, currency: 'EUR' };
/** The type that a place has unless the visitor says otherwise. */
const usual = (tier: Tier): TicketType => tier.types[0] ?? { id: undefined, name: tier.name, description: '', total: NOTHING, further: NOTHING };

export function seatLine(house: House, seat: number): Line | undefined {
  const tier = house.tiers[house.tier[seat] as number];
  return tier && { key: `s${seat}`, seat, label: house.labels[seat] as string, attributes: house.attributes[seat] as number, tier, type: usual(tier), quantity: 1 };
}
export function areaLine(house: House, area: number, quantity: number, type?: TicketType): Line | undefined {
  const of = house.areas.find((a) => a.index === area);
  const tier = of && house.tiers[of.tier];
  if (!of || !tier) return undefined;
  const kind = type ?? usual(tier);
  return { key: `a${area} ${kind.id ?? ''}`, area, label: of.name, attributes: 0, tier, type: kind, quantity };
}

/** Seats and areas by their ids, as a hold names them. */
export type Named = { places: { id: string; ticket_type?: string | null }[]; areas?: { area: string; quantity: number; ticket_type?: string | null }[]; package?: { seats: { place?: string | null; area?: string | null; ticket_type?: string | null }[] } | null };

/** A subscription's hold lists the places of its first date, which may be substitutes. These are the season's own. */
export function ownPlaces(hold: Named): Named {
  if (!hold.package) return hold;
  const named: Required<Omit<Named, 'package'>> = { places: [], areas: [] };
  for (const { place, area, ticket_type = null } of hold.package.seats) {
    const same = named.areas.find((one) => one.area === area && one.ticket_type === ticket_type);
    if (same) same.quantity += 1;
    else if (area) named.areas.push({ area, quantity: 1, ticket_type });
    else named.places.push({ id: place ?? '', ticket_type });
  }
  return named;
}

/** What a hold of this house has in it. */
export function linesOf(house: House, held: Named): Line[] {
  const hold = ownPlaces(held);
  const seats = hold.places.flatMap((place) => {
    const line = seatLine(house, house.ids.indexOf(place.id));
    return line ? { ...line, type: line.tier.types.find((type) => type.id === (place.ticket_type ?? undefined)) ?? line.type } : [];
  });
  // A hold across a price step has an area and a type twice.
  const merged = (hold.areas ?? []).flatMap((place, _, all) => {
    const same = all.filter((one) => one.area === place.area && one.ticket_type === place.ticket_type);
    return place === same[0] ? { ...place, quantity: same.reduce((sum, one) => sum + one.quantity, 0) } : [];
  });
  const areas = merged.flatMap((place) => {
    const area = house.areas.find((one) => one.id === place.area);
    const type = area && house.tiers[area.tier]?.types.find((one) => one.id === (place.ticket_type ?? undefined));
    return (area && areaLine(house, area.index, place.quantity, type)) ?? [];
  });
  return [...seats, ...areas];
}
/** Whether two carts are the same but for their order. */
export const isSame = (one: Line[], other: Line[]): boolean => {
  const text = (lines: Line[]) => lines.map((line) => `${line.key} ${line.type.id} ${line.quantity}`).sort().join();
  return text(one) === text(other);
};

export const places = (lines: Line[]): number => lines.reduce((sum, line) => sum + line.quantity, 0);

/** What a line adds, without the fees that are paid once. */
export const cost = (line: Priced): Money => ({ ...line.type.further, amount: line.type.further.amount * line.quantity });
/** The fees that are paid once, however many tickets there are. */
export function once(lines: readonly Priced[]): Money {
  const amount = Math.max(0, ...lines.map(({ type }) => type.total.amount - type.further.amount));
  return { amount, currency: lines[0]?.type.total.currency ?? NOTHING.currency };
}
/** What all of it costs, every fee and tax in it. */
export function total(lines: readonly Priced[]): Money | undefined {
  const fees = once(lines);
  return lines.length ? { ...fees, amount: lines.reduce((sum, line) => sum + cost(line).amount, fees.amount) } : undefined;
}

/** The body of the request that holds it. */
export function wanted(house: House, lines: Line[], voucher?: string) {
  return {
    places: lines.filter((line) => line.seat !== undefined).map((line) => {
      const id = house.ids[line.seat as number] as string;
      return line.type.id ? { id, ticket_type: line.type.id } : id;
    }),
    areas: lines.filter((line) => line.area !== undefined).map((line) => {
      const area = { area: house.areas.find((a) => a.index === line.area)?.id ?? '', quantity: line.quantity };
      return line.type.id ? { ...area, ticket_type: line.type.id } : area;
    }),
    ...(voucher ? { voucher } : {}),
  };
}
