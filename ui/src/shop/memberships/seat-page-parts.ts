// What the seat page loads for a presale or a member.
import type { Schemas } from '$lib/api/client';
import { type Hold, joiningAt } from '$shop/basket/store.svelte';
import { ticketsOf } from '$domain/basket/tickets';
import { WHEELCHAIR } from '$domain/seat-map/house';
import { type Tier, tiersOf } from '$domain/seat-map/tiers';
import { Access } from './access.svelte';
import { readBenefits } from '$domain/memberships/membership-api';
import SeatPagePresalePanel from './SeatPagePresalePanel.svelte';
import { MemberPrices, type Tickets, withoutHold } from '$domain/memberships/prices';
import { withTypesOf } from '$domain/memberships/presale-rules';

export class SeatAccess extends Access {
  readonly Notice = SeatPagePresalePanel;
  /** What the visitor's promo code unlocks. */
  opens: Schemas['VoucherOpens'] | undefined;

  constructor(
    private readonly showtime: Schemas['Showtime'],
    private readonly hold: Hold | undefined,
  ) {
    super(showtime);
    // A membership that is in the basket counts for every performance that is added.
    const inBasket = hold ? (hold.joining ?? '') : joiningAt(showtime.organization);
    if (inBasket !== undefined) this.chosen = { ...this.chosen, joining: inBasket };
  }

  get memberships(): Schemas['MemberEntitlement'][] {
    return withoutHold(this.benefits?.memberships ?? [], this.hold);
  }

  /** If the performance is only for some and the visitor is one of them: how many tickets their hold can have. */
  get holderTickets(): number | undefined {
    const left = this.benefits?.holder_tickets_left ?? undefined;
    // The server counts a hold only if it knows whose it is.
    return left === undefined ? undefined : left + (this.hold && this.people.length ? ticketsOf(this.hold).length : 0);
  }

  /** The name of somebody else with the address who has member's tickets left, if the visitor has none. */
  async findOtherMember(): Promise<string | undefined> {
    const hasLeft = (one: Schemas['MemberEntitlement']) =>
      one.tickets_left && (one.discount || one.ticket_types.length);
    if (this.people.length < 2 || this.memberships.some(hasLeft)) return undefined;
    for (const { customer, name } of this.people) {
      const benefits = await readBenefits(this.showtime.id, { customer }).catch(() => undefined);
      if (benefits?.memberships.some(hasLeft)) return name;
    }
    return undefined;
  }

  get tiers(): Tier[] {
    return new MemberPrices(this.#offer, this.memberships).offered(tiersOf(this.#offer));
  }

  charged<T extends Tickets & { attributes?: number }>(lines: T[]): T[] {
    if (!this.benefits) return lines;
    const prices = new MemberPrices(this.#offer, this.memberships);
    return prices.charged(lines, ({ attributes = 0 }) => !!(attributes & WHEELCHAIR));
  }

  get #offer(): Schemas['Showtime'] {
    const { showtime, opens = showtime, benefits = showtime } = this;
    return { ...showtime, ...withTypesOf(opens, benefits) };
  }
}
