// What an event's page loads for somebody who may be a member.
import type { Schemas } from '../api/client';
import { listed, type Tier } from '../seats/tiers';
import { readBenefits } from './api';
import { MemberPrices } from './prices';

export async function listedForMember(showtime: Schemas['Showtime']): Promise<Tier[]> {
  const { memberships, ...prices } = await readBenefits(showtime.id);
  const own = { ...showtime, ...prices };
  return new MemberPrices(own, memberships).offered(listed(own));
}
