// What the seat page loads for a presale or a member.
import type { Schemas } from '../api/client';
import { type Hold, joiningAt } from '../basket/store.svelte';
import { tiersOf } from '../seats/tiers';
import { Access } from './access.svelte';
import AtSeats from './AtSeats.svelte';
import { withTypesOf } from './rules';

export class SeatAccess extends Access {
  readonly Notice = AtSeats;
  /** What the visitor's promo code unlocks. */
  opens: Schemas['VoucherOpens'] | undefined;

  constructor(
    private readonly showtime: Schemas['Showtime'],
    hold: Hold | undefined,
  ) {
    super(showtime);
    // A membership that is in the basket counts for every performance that is added.
    const inBasket = hold ? (hold.joining ?? '') : joiningAt(showtime.organization);
    if (inBasket !== undefined) this.chosen = { ...this.chosen, joining: inBasket };
  }

  get tiers(): ReturnType<typeof tiersOf> {
    const { showtime, opens = showtime, benefits = showtime } = this;
    return tiersOf({ ...showtime, ...withTypesOf(opens, benefits) });
  }
}
