// What an event's page loads for somebody who may be a member.
import type { Schemas } from '$lib/api/client';
import { listed, type Tier } from '$domain/seat-map/tiers';
import { readBenefits } from '$domain/memberships/membership-api';
import { MemberPrices } from '$domain/memberships/prices';

export async function listedForMember(showtime: Schemas['Showtime']): Promise<Tier[]> {
  const { memberships, ...prices } = await readBenefits(showtime.id);
  const own = { ...showtime, ...prices };
  return new MemberPrices(own, memberships).offered(listed(own));
}
