// What a member pays before anything is held. It repeats the server's rules (`Granting` in `memberships/benefits.rs`).
import type { Schemas } from '$lib/api/client';
import { ticketsOf } from '$domain/basket/tickets';
import { alone, amountOff, further } from '$domain/showtimes/calculate-price';
import type { Tickets } from '$domain/seat-map/steps';
import type { TicketType, Tier } from '$domain/seat-map/tiers';

type Entitlement = Schemas['MemberEntitlement'];
type Showtime = Pick<Schemas['Showtime'], 'price_tiers' | 'prices' | 'fees' | 'taxes'>;
export type { Tickets };
type Unit = {
  price: number;
  tierFee: number;
  type: Schemas['TicketType'] | undefined;
  usual: Schemas['TicketPrice'] | undefined;
  /** What a benefit takes off. It is absent until the ticket has one. */
  off?: number;
  isGuest?: boolean;
};

/** The server counts a hold against the allowance, but tickets that replace it can have its benefits again. */
export function withoutHold(memberships: Entitlement[], hold: Schemas['Hold'] | undefined): Entitlement[] {
  const used = hold ? ticketsOf(hold).map(({ member_benefit }) => member_benefit) : [];
  let held = used.filter((benefit) => benefit === 'price').length;
  const hasOwnCompanion = used.includes('companion') && !memberships.some((one) => one.free_companion);
  return memberships.map((one, n) => {
    const back = Math.max(0, Math.min(held, one.tickets - one.tickets_left));
    held -= back;
    const free_companion = one.free_companion || (hasOwnCompanion && !n);
    return { ...one, tickets_left: one.tickets_left + back, free_companion };
  });
}

export class MemberPrices {
  constructor(
    private readonly showtime: Showtime,
    private readonly memberships: Entitlement[],
    /** Staff can waive the fees for anybody. */
    private readonly waivesFees = false,
  ) {}

  /** Each type at the price of a ticket that is bought by itself. */
  offered(tiers: Tier[]): Tier[] {
    const first = (tier: Tier, type: TicketType) => this.charged([{ tier, type, quantity: 1 }])[0]?.type ?? type;
    return tiers.map((tier) => ({ ...tier, types: tier.types.map((type) => first(tier, type)) }));
  }

  /** The tickets one by one, at what they cost together. A wheelchair space is never the companion's free ticket. */
  charged<T extends Tickets>(wanted: readonly T[], isSpace: (line: T) => boolean = () => false): T[] {
    const units = wanted.flatMap((line) =>
      Array.from({ length: line.quantity }, () => ({ ...this.#unit(line), line })),
    );
    const allowances = this.memberships.map((one) => ({ ...one }));
    const give = (unit: Unit, from: Entitlement | undefined, off: number) => {
      if (!from?.tickets_left || unit.off !== undefined) return;
      from.tickets_left -= 1;
      unit.off = off;
    };
    const ordinary = units.filter(({ type }) => !type?.hidden);
    for (const unit of units.filter(({ type }) => type?.hidden)) {
      const unlocking = allowances.find((one) => one.tickets_left && one.ticket_types.includes(unit.type?.id ?? ''));
      give(unit, unlocking, 0);
    }

    if (allowances.some((one) => one.free_companion)) {
      const roomOf = ({ type, price }: Unit) => (type?.companion ? -1 : Math.sign(price));
      const room = units.reduce((all, unit) => all + roomOf(unit), 0);
      const [guest] = units
        .filter((unit) => unit.off === undefined && roomOf(unit) && room > roomOf(unit) && !isSpace(unit.line))
        .sort((a, b) => b.price - a.price);
      if (guest) [guest.off, guest.isGuest] = [guest.price, true];
    }

    const savings = ordinary.flatMap((unit) =>
      allowances.map((from) => ({ unit, from, off: from.discount ? amountOff(unit.price, from.discount) : 0 })),
    );
    for (const { unit, from, off } of savings.sort((a, b) => b.off - a.off)) if (off) give(unit, from, off);
    return units.map((unit) => ({ ...unit.line, quantity: 1, type: this.#priced(unit.line.type, unit) }));
  }

  #unit({ tier: { id }, type }: Tickets): Unit {
    const tier = this.showtime.price_tiers.find((one) => one.id === id);
    const prices = this.showtime.prices.find((one) => one.tier === id)?.ticket_types;
    const first = prices?.find(({ ticket_type }) => (ticket_type ?? undefined) === type.id);
    const usual = first && { ...first, ...type.step };
    return {
      price: usual?.price.amount ?? 0,
      tierFee: tier?.fees?.amount ?? 0,
      type: tier?.ticket_types?.find((one) => one.id === type.id),
      usual,
    };
  }

  #priced(type: TicketType, { usual, price, off = 0, tierFee, isGuest, type: details }: Unit): TicketType {
    if (!usual) return type;
    const { fees = [], taxes = [] } = this.showtime;
    const isWaived = this.waivesFees || this.memberships.some((one) => one.waives_fees);
    const hasOwnFees = !isWaived && !isGuest && !details?.companion;
    const due = isWaived ? [] : fees.filter(({ per }) => hasOwnFees || per === 'order');
    const cost = (reckon: typeof alone) => ({
      ...usual.total,
      amount: reckon(price - off, hasOwnFees ? tierFee : 0, due, taxes),
    });
    const total = cost(alone);
    return total.amount < usual.total.amount
      ? { ...type, total, further: cost(further), usual }
      : { ...type, total: usual.total, further: usual.further, usual: undefined };
  }
}
